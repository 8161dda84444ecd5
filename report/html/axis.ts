import { h, type JSX } from 'preact';
import { dayMs, hourMs, minuteMs } from '../../functions/shared/time.ts';
import { formatElapsed } from '../format.ts';

/** The time range of a chart, in milliseconds since the Unix epoch. Times are shown relative to `origin`. */
export interface AxisRange {
  readonly from: number;
  readonly to: number;
  readonly origin: number;
}

/** Computes the time range that contains all of these instants, with a small margin on both sides. */
export const computeSpan = (instants: readonly string[], origin: number): AxisRange => {
  const times = [origin, ...instants.map((at) => Date.parse(at))];
  const [from, to] = [Math.min(...times), Math.max(...times)];
  const margin = Math.max((to - from) * 0.02, 500);
  return { from: from - margin, to: to + margin, origin };
};

/** The position of an instant in the range, as a percentage from the left. */
export const getPositionInSpan = (at: number, { from, to }: AxisRange): number => (100 * (at - from)) / (to - from);

const units = [
  { name: 's', ms: 1000, steps: [1, 2, 5, 10, 15, 30] },
  { name: 'min', ms: minuteMs, steps: [1, 2, 5, 10, 15, 30] },
  { name: 'h', ms: hourMs, steps: [1, 2, 3, 6, 12] },
  { name: 'd', ms: dayMs, steps: [1, 2, 5, 20, 100, 1000] },
].flatMap(({ steps, ...unit }) => steps.map((step) => ({ ...unit, step })));

/** The number of labels that fit side by side on a phone. */
const maxTicks = 6;

/** Computes the axis ticks at round intervals from the origin, such as every 15 s or every 5 min. */
const computeTicks = (span: AxisRange): readonly { readonly place: number; readonly label: string }[] => {
  const { from, to, origin } = span;
  const unit = units.find(({ ms, step }) => to - from < maxTicks * ms * step);
  if (!unit) return [];
  const { name, ms, step } = unit;
  const first = Math.ceil((from - origin) / (ms * step));
  return Array.from({ length: maxTicks }, (_, index) => (first + index) * step)
    .filter((count) => origin + count * ms <= to)
    .map((count) => ({
      place: getPositionInSpan(origin + count * ms, span),
      label: count === 0 ? '0' : `${count < 0 ? '−' : '+'}${Math.abs(count)} ${name}`,
    }));
};

/** Renders a chart's time axis. It is hidden from screen readers, because each entry in the chart has its own time. */
export const renderAxis = (span: AxisRange): JSX.Element =>
  h(
    'div',
    { class: 'axis', 'aria-hidden': 'true' },
    computeTicks(span).map(({ place: position, label }) => h('span', { style: `left:${position.toFixed(2)}%` }, label)),
  );

/** Formats a time relative to the origin, such as `+11 s`. */
export const formatOffset = (ms: number): string =>
  Math.abs(ms) < 100 ? '0' : `${ms < 0 ? '−' : '+'}${formatElapsed(Math.abs(ms))}`;

/** The grid lines behind a chart, one per tick, as a CSS background. */
export const buildGridBackground = (span: AxisRange): string =>
  computeTicks(span)
    .map(({ place: position, label }) => {
      const colour = label === '0' ? 'var(--soft)' : 'var(--line)';
      return `linear-gradient(${colour},${colour}) ${position.toFixed(2)}% 0/1px 100% no-repeat`;
    })
    .join(',');
