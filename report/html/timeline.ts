import { h, type JSX } from 'preact';
import { minuteMs } from '../../functions/shared/time.ts';
import type { Report, TimelineEvent } from '../contract.ts';
import { lengthOf } from '../format.ts';
import { afterOf, axis, gridLines, placeOf, type Span, spanOf } from './axis.ts';

/** All events as a list. Each line has its time, and a mark on a common time axis. */
export const timeline = ({ happenings, origin, runs, writtenAt }: Report): JSX.Element => {
  // A lost Region may copy the record hours later. Such an event is drawn at the edge, so that the axis stays short.
  const end = Math.max(...runs.map(({ endedAt = writtenAt }) => Date.parse(endedAt))) + afterwardsMs;
  const instants = happenings
    .flatMap(({ at, until }) => (until === undefined ? [at] : [at, until]))
    .filter((at) => Date.parse(at) <= end);
  const span = spanOf(instants, Date.parse(origin.at));
  return h(
    'div',
    { class: 'timeline', style: `--grid:${gridLines(span)}` },
    h(
      'ol',
      null,
      happenings.map((happening) => line(happening, span)),
    ),
    axis(span),
  );
};

/** The time axis ends this long after the last run. */
const afterwardsMs = 10 * minuteMs;

const line = ({ at, until, what, detail, kind }: TimelineEvent, span: Span): JSX.Element => {
  const [from, to] = [Date.parse(at), until === undefined ? undefined : Date.parse(until)];
  return h(
    'li',
    { class: kind },
    h('time', { dateTime: at, title: at }, afterOf(from - span.origin)),
    h(
      'span',
      { class: 'what' },
      what,
      to !== undefined && h('span', { class: 'soft' }, `, for ${lengthOf(to - from)}`),
      detail !== undefined && h('small', null, detail),
    ),
    h('span', { class: 'track', 'aria-hidden': 'true' }, mark(from, to, span)),
  );
};

/** A dot for an instant, or a bar for a duration. */
const mark = (from: number, to: number | undefined, span: Span): JSX.Element => {
  const within = (at: number): number => Math.min(100, placeOf(at, span));
  const left = `left:${within(from).toFixed(3)}%`;
  if (to === undefined) return h('i', { class: 'dot', style: left });
  return h('i', { class: 'bar', style: `${left};width:${(within(to) - within(from)).toFixed(3)}%` });
};
