import { scaleUtc } from 'd3-scale';
import { h, type JSX } from 'preact';
import { lengthOf } from '../format.ts';

/** The time range of a picture, in milliseconds since the Unix epoch. Times are shown relative to `origin`. */
export interface Span {
  readonly from: number;
  readonly to: number;
  readonly origin: number;
}

/** The time range that contains all of these instants, with a small margin on both sides. */
export const spanOf = (instants: readonly string[], origin: number): Span => {
  const times = [origin, ...instants.map((at) => Date.parse(at))];
  const [from, to] = [Math.min(...times), Math.max(...times)];
  const margin = Math.max((to - from) * 0.01, 500);
  return { from: from - margin, to: to + margin, origin };
};

/** The position of an instant in the range, in percent from the left. */
export const placeOf = (at: number, { from, to }: Span): number => (100 * (at - from)) / (to - from);

/** The ticks of the axis: round times after the origin, such as every 15 s or every 5 min. */
export const ticksIn = (span: Span): readonly { readonly place: number; readonly afterMs: number }[] => {
  const scale = scaleUtc([new Date(span.from - span.origin), new Date(span.to - span.origin)], [0, 100]);
  return scale.ticks(5).map((tick) => ({ place: scale(tick), afterMs: tick.getTime() }));
};

/**
 * The times under a picture. They are hidden from screen readers, because each entry in the picture has its own time.
 */
export const axis = (span: Span): JSX.Element =>
  h(
    'div',
    { class: 'axis', 'aria-hidden': 'true' },
    labelsOf(span).map(({ place, label }) => h('span', { style: `left:${place.toFixed(2)}%` }, label)),
  );

/** The assumed width of a character on a narrow screen, in percent. */
const characterWidth = 1.8;

/** The labels that fit. A label that would touch the previous one is left out, but its grid line stays. */
const labelsOf = (span: Span): readonly { readonly place: number; readonly label: string }[] => {
  const labels: { place: number; label: string; end: number }[] = [];
  for (const { place, afterMs } of ticksIn(span)) {
    const label = afterOf(afterMs).replace('.0 ', ' ');
    const half = (label.length * characterWidth) / 2;
    if (place - half >= (labels.at(-1)?.end ?? Number.NEGATIVE_INFINITY))
      labels.push({ place, label, end: place + half });
  }
  return labels;
};

/** A time relative to the origin, such as `+10.6 s`. */
export const afterOf = (ms: number): string =>
  Math.abs(ms) < 100 ? '0' : `${ms < 0 ? '−' : '+'}${lengthOf(Math.abs(ms))}`;

/** The grid lines behind a picture, one for each tick, as a CSS background. */
export const gridLines = (span: Span): string =>
  ticksIn(span)
    .map(({ place, afterMs }) => {
      const colour = afterMs === 0 ? 'var(--soft)' : 'var(--line)';
      return `linear-gradient(${colour},${colour}) ${place.toFixed(2)}% 0/1px 100% no-repeat`;
    })
    .join(',');
