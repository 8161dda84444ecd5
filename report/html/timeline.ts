import { h, type JSX } from 'preact';
import { minuteMs } from '../../functions/shared/time.ts';
import type { Report, TimelineEvent } from '../contract.ts';
import { formatElapsed } from '../format.ts';
import { axis, computeSpan, formatOffset, gridLines, positionInSpan, type Span } from './axis.ts';
import { legend, nonBreaking } from './elements.ts';

/** Renders all events as a list. Each line has a time and a marker on a shared time axis. */
export const timeline = ({ happenings, origin, runs, writtenAt }: Report): JSX.Element => {
  // A failed Region may copy the parameter hours later. Such an event is drawn at the edge to keep the axis short.
  const end = Date.parse(runs[0]?.endedAt ?? writtenAt) + axisMarginMs;
  const isEarly = (at: string): boolean => Date.parse(at) <= end;
  // A restart can end minutes after the run and delays clients, so it extends the axis. An alarm does not extend the
  // axis, because it can stay active for hours after clients recover.
  const instants = happenings
    .filter(({ at }) => isEarly(at))
    .flatMap(({ at, until = at, kind }) => (kind === 'work' || isEarly(until) ? [at, until] : [at]));
  const span = computeSpan(instants, Date.parse(origin.at));
  const tones = new Set<string>(happenings.map(getTone));
  return h(
    'div',
    { class: 'timeline', style: `--grid:${gridLines(span)}` },
    legend(Object.entries(legendLabels).filter(([tone]) => tones.has(tone))),
    axis(span),
    h(
      'ol',
      null,
      happenings.map((entry) => line(entry, span)),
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

const getTone = ({ kind, isFailed }: TimelineEvent): keyof typeof legendLabels => (isFailed ? 'failed' : kind);

const line = (event: TimelineEvent, span: Span): JSX.Element => {
  const { at, until, what, detail } = event;
  const [from, to] = [Date.parse(at), until === undefined ? undefined : Date.parse(until)];
  return h(
    'li',
    { class: getTone(event) },
    h('time', { dateTime: at, title: at }, formatOffset(from - span.origin)),
    h(
      'span',
      { class: 'what' },
      nonBreaking(what),
      to !== undefined && h('span', { class: 'soft length' }, ` (${formatElapsed(to - from)})`),
      detail !== undefined && h('small', null, detail),
    ),
    h('span', { class: 'track', 'aria-hidden': 'true' }, mark(from, to, span)),
  );
};

/**
 * Renders a dot for an instant or a bar for a duration. An arrow marks an event that begins or ends beyond the axis.
 */
const mark = (from: number, to: number | undefined, span: Span): JSX.Element => {
  if (from > span.to) return h('i', { class: 'later' }, 'later →');
  const clampedPosition = (at: number): number => Math.min(100, positionInSpan(at, span));
  const left = `left:${clampedPosition(from).toFixed(3)}%`;
  if (to === undefined) return h('i', { class: 'dot', style: left });
  const style = `${left};width:${(clampedPosition(to) - clampedPosition(from)).toFixed(3)}%`;
  return h('i', { class: to > span.to ? 'bar continues' : 'bar', style });
};
