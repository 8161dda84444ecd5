import { h, type JSX } from 'preact';
import { minuteMs } from '../../functions/shared/time.ts';
import type { Report, TimelineEvent } from '../contract.ts';
import { formatElapsed } from '../format.ts';
import {
  type AxisRange,
  buildGridBackground,
  computeSpan,
  formatOffset,
  getPositionInSpan,
  renderAxis,
} from './axis.ts';
import { legend, nonBreaking } from './elements.ts';

/** Renders all events as a list. Each line has a time and a marker on a shared time axis. */
export const renderTimeline = ({ happenings: events, origin, runs, writtenAt }: Report): JSX.Element => {
  // A failed Region may copy the parameter hours later. Such an event is drawn at the edge to keep the axis short.
  const end = Date.parse(runs[0]?.endedAt ?? writtenAt) + axisMarginMs;
  const isWithinAxis = (at: string): boolean => Date.parse(at) <= end;
  // A restart can end minutes after the run and delays clients, so it extends the axis. An alarm does not extend the
  // axis, because it can stay active for hours after clients recover.
  const instants = events
    .filter(({ at }) => isWithinAxis(at))
    .flatMap(({ at, until = at, kind }) => (kind === 'work' || isWithinAxis(until) ? [at, until] : [at]));
  const span = computeSpan(instants, Date.parse(origin.at));
  const colourClasses = new Set<string>(events.map(getColourClass));
  return h(
    'div',
    { class: 'timeline', style: `--grid:${buildGridBackground(span)}` },
    legend(Object.entries(legendLabels).filter(([colourClass]) => colourClasses.has(colourClass))),
    renderAxis(span),
    h(
      'ol',
      null,
      events.map((entry) => renderEvent(entry, span)),
    ),
  );
};

/** An event that begins more than this long after the run does not extend the time axis. */
const axisMarginMs = 2 * minuteMs;

const legendLabels = {
  trouble: 'Outage or alarm',
  work: 'Run step',
  failed: 'Failed step',
  change: 'Change',
  people: 'Operator action',
} as const;

const getColourClass = ({ kind, isFailed }: TimelineEvent): keyof typeof legendLabels => (isFailed ? 'failed' : kind);

const renderEvent = (event: TimelineEvent, span: AxisRange): JSX.Element => {
  const { at, until, what, detail } = event;
  const [from, to] = [Date.parse(at), until === undefined ? undefined : Date.parse(until)];
  return h(
    'li',
    { class: getColourClass(event) },
    h('time', { dateTime: at, title: at }, formatOffset(from - span.origin)),
    h(
      'span',
      { class: 'what' },
      nonBreaking(what),
      to !== undefined && h('span', { class: 'soft length' }, ` (${formatElapsed(to - from)})`),
      detail !== undefined && h('small', null, detail),
    ),
    h('span', { class: 'track', 'aria-hidden': 'true' }, renderMarker(from, to, span)),
  );
};

/**
 * Renders a dot for an instant or a bar for a duration. An arrow marks an event that begins or ends beyond the axis.
 */
const renderMarker = (from: number, to: number | undefined, span: AxisRange): JSX.Element => {
  if (from > span.to) return h('i', { class: 'later' }, 'later →');
  const getClampedPosition = (at: number): number => Math.min(100, getPositionInSpan(at, span));
  const left = `left:${getClampedPosition(from).toFixed(3)}%`;
  if (to === undefined) return h('i', { class: 'dot', style: left });
  const style = `${left};width:${(getClampedPosition(to) - getClampedPosition(from)).toFixed(3)}%`;
  return h('i', { class: to > span.to ? 'bar continues' : 'bar', style });
};
