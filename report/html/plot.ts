import { scaleLinear } from 'd3-scale';
import { area, curveLinear, curveStepAfter, line } from 'd3-shape';
import { h, type JSX } from 'preact';
import type { Plot, Point, Report } from '../contract.ts';
import { toIsoString } from '../format.ts';
import {
  type AxisRange,
  buildGridBackground,
  computeSpan,
  formatOffset,
  getPositionInSpan,
  renderAxis,
} from './axis.ts';
import { headCell, legend } from './elements.ts';

/** Renders all plots, stacked vertically and sharing one time range. */
export const renderPlots = ({ plots: allPlots, origin }: Report): readonly JSX.Element[] => {
  const instants = allPlots.flatMap(({ series }) => series.flatMap(({ points }) => points.map(({ at }) => at)));
  const span = computeSpan(instants, Date.parse(origin.at));
  // A Region has the same colour in every plot.
  const regions = [...new Set(allPlots.flatMap(({ series }) => series.map(({ name }) => name)))];
  return allPlots.map((plot) => renderFigure(plot, { span, getTone: (name) => `series${regions.indexOf(name)}` }));
};

/** The size of a plot in SVG units. The browser stretches it to fill the available space. */
export const size = { width: 1000, height: 100 };

const renderFigure = (
  plot: Plot,
  { span, getTone: getColourClass }: { span: AxisRange; getTone: (region: string) => string },
): JSX.Element => {
  const { title, about, unit, series } = plot;
  const maxValue = Math.max(...series.flatMap(({ points }) => points.map(({ value }) => value)));
  const y = scaleLinear([0, maxValue || 1], [size.height, 0]).nice(4);
  const [, top = 1] = y.domain();
  return h(
    'figure',
    null,
    h('figcaption', null, h('strong', null, title), `, in ${unit}. ${about}`),
    legend(series.map(({ name }) => [getColourClass(name), name])),
    h(
      'div',
      { class: 'plot', style: `--grid:${buildGridBackground(span)}` },
      h('span', { class: 'top', 'aria-hidden': 'true' }, top.toLocaleString('en-US', { notation: 'compact' })),
      h('span', { class: 'bottom', 'aria-hidden': 'true' }, '0'),
      h(
        'svg',
        {
          viewBox: `0 0 ${size.width} ${size.height}`,
          preserveAspectRatio: 'none',
          role: 'img',
          'aria-label': `${title}: ${series.map((entry) => describeSeries(entry, unit)).join('; ')}`,
        },
        series.map(({ name, points }) =>
          renderCurve(points, { y, span, shape: plot.shape, tone: getColourClass(name) }),
        ),
      ),
    ),
    renderAxis(span),
    renderDataTable(plot, span),
  );
};

const describeSeries = ({ name, points }: Plot['series'][number], unit: string): string => {
  const values = points.map(({ value }) => value);
  return `${name}, from ${formatValue(Math.min(...values))} to ${formatValue(Math.max(...values))} ${unit}`;
};

const formatValue = (value: number): string => value.toLocaleString('en-US', { maximumFractionDigits: 1 });

interface CurveOptions {
  readonly y: (value: number) => number;
  readonly span: AxisRange;
  readonly shape: Plot['shape'];
  readonly tone: string;
}

const renderCurve = (points: readonly Point[], { y, span, shape, tone: colourClass }: CurveOptions): JSX.Element => {
  const x = ({ at }: Point): number => (getPositionInSpan(Date.parse(at), span) * size.width) / 100;
  const curveFactory = shape === 'steps' ? curveStepAfter : curveLinear;
  const height = ({ value }: Point): number => y(value);
  const stroke = line<Point>(x, height).curve(curveFactory).digits(2);
  const fill = area<Point>(x, size.height, height).curve(curveFactory).digits(2);
  const parts = shape === 'steps' ? splitAtGaps(points) : [[...points]];
  return h(
    'g',
    { class: colourClass },
    h('path', { class: 'fill', d: parts.map((part) => fill(part)).join('') }),
    h('path', { class: 'stroke', d: parts.map((part) => stroke(part)).join('') }),
  );
};

/**
 * Splits a step plot where data is missing. Otherwise, the last value before an outage would be drawn across the
 * outage.
 */
const splitAtGaps = (points: readonly Point[]): Point[][] => {
  const times = points.map(({ at }) => Date.parse(at));
  const gaps = times.slice(1).map((at, index) => at - (times[index] ?? at));
  const periodMs = Math.min(...gaps);
  const parts: Point[][] = [[]];
  for (const [index, point] of points.entries()) {
    parts.at(-1)?.push(point);
    if ((gaps[index] ?? 0) <= periodMs) continue;
    parts.at(-1)?.push({ ...point, at: toIsoString(Date.parse(point.at) + periodMs) });
    parts.push([]);
  }
  return parts;
};

/** Renders a plot's values as a table, for readers who cannot see the plot or who need exact values. */
const renderDataTable = ({ series, unit }: Plot, { origin }: AxisRange): JSX.Element => {
  const times = [...new Set(series.flatMap(({ points }) => points.map(({ at }) => at)))].sort();
  const values = series.map(({ points }) => new Map(points.map(({ at, value }) => [at, value])));
  return h(
    'details',
    null,
    h('summary', null, 'Data table'),
    h(
      'table',
      null,
      h('thead', null, h('tr', null, ['Time', ...series.map(({ name }) => `${name}, ${unit}`)].map(headCell))),
      h(
        'tbody',
        null,
        times.map((at) =>
          h(
            'tr',
            null,
            h('th', { scope: 'row' }, formatOffset(Date.parse(at) - origin)),
            values.map((byTime) => h('td', null, formatValue(byTime.get(at) ?? Number.NaN).replace('NaN', ''))),
          ),
        ),
      ),
    ),
  );
};
