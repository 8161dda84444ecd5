import { expect, test } from '@jest/globals';
import { Report } from '../../report/contract.ts';
import { toIsoString } from '../../report/format.ts';
import { renderReportHtml } from '../../report/html/page.ts';
import { size } from '../../report/html/plot.ts';
import { buildReport } from '../../report/main.ts';
import { aSource, at, observed } from './a-source.ts';

const { json, html } = buildReport(aSource({ observed }));

/** Replaces every string in the report, except values that the schema prescribes. */
const replaced = (value: unknown, text: string): unknown => {
  if (Array.isArray(value)) return value.map((each) => replaced(each, text));
  if (typeof value === 'object' && value !== null)
    return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, replaced(each, text)]));
  return typeof value === 'string' ? text : value;
};

test('text from AWS or from users cannot inject HTML', () => {
  const hostile = `</style></title><script>alert(1)</script><img src=x onerror='alert(2)'>"&`;
  const { version, plots, happenings } = json;
  const texts = JSON.parse(JSON.stringify(replaced(json, hostile)));
  const dated = { ...texts, version, origin: { at: json.origin.at, what: hostile }, writtenAt: json.writtenAt };
  const page = renderReportHtml({
    ...dated,
    rehearsal: json.rehearsal,
    waits: json.waits,
    happenings: happenings.map((each) => ({ ...each, what: hostile, detail: hostile })),
    plots: plots.map(({ series, shape }) => ({
      title: hostile,
      about: hostile,
      unit: hostile,
      shape,
      series: series.map(({ points }) => ({ name: hostile, points })),
    })),
    decision: json.decision && { ...dated.decision, at: json.decision.at, evidence: [] },
  });
  expect(page).toContain('&lt;script>alert(1)');
  expect(page).not.toMatch(/<script|<img|<\/title>.*<\/title>/s);
  // An attribute must end with the same quote that it began with.
  expect(page).not.toMatch(/="[^"]*"&/);
});

test('bidirectional control characters are removed from names', () => {
  const alarms = [{ name: 'safe\u202egnp.exe', region: 'us-west-2', at: at(40), to: 'ALARM' }];
  const report = buildReport(aSource({ alarms }));
  expect(JSON.stringify(report)).not.toContain('\u202e');
  expect(report.html).toContain('safe gnp.exe');
});

const textOf = (page: string, pattern: RegExp): string => pattern.exec(page)?.[1]?.replace(/<[^>]+>/g, '|') ?? '';

test.each([
  [{ observed }, 'Drill: '],
  [{ endpoint: 'http://127.0.0.1:4566' }, 'Sandbox: '],
  [{}, ''],
])('the heading, the title and a ribbon on every page show whether the run was a rehearsal: %#', (changes, label) => {
  const page = buildReport(aSource(changes)).html;
  const heading = `${label}us-west-2 took over from us-east-1`;
  expect(textOf(page, /<h1>(.*?)<\/h1>/).replaceAll('|', '')).toBe(heading);
  expect(page).toContain(`<title>${heading}`);
  expect(textOf(page, /<aside class="ribbon">(.*?)<\/aside>/)).toBe(label && `${label}AWS was simulated`);
});

test('the timeline has a colour legend and an axis with a single unit', () => {
  expect(textOf(html, /<p class="legend">(.*?)<\/p>/)).toBe('|Outage or alarm||Run step||Change|');
  expect(textOf(html, /<div class="axis"[^>]*>(.*?)<\/div>/)).toBe('|0||+30 s||+60 s||+90 s|');
});

test('the page does not load any resources or run any scripts', () => {
  expect(html).not.toMatch(/<script|<iframe|@import|url\(|\bon\w+=/);
  const links = [...html.matchAll(/\b(?:src|href)="([^"]*)"/g)].map(([, target]) => target);
  expect(links).toEqual(['data:,']);
});

/** Converts a position in a chart to a time, using two reference points. */
const scaleBy = (a: { place: number; at: number }, b: { place: number; at: number }) => (place: number) =>
  a.at + ((place - a.place) * (b.at - a.at)) / (b.place - a.place);

test('each mark on the timeline is placed at its time', () => {
  const marks = [...html.matchAll(/<i class="(?:dot|bar)" style="left:([\d.]+)%(?:;width:([\d.]+)%)?/g)];
  expect(marks).toHaveLength(json.happenings.length);
  const places = marks.map(([, left, width]) => ({ left: Number(left), right: Number(left) + Number(width ?? 0) }));
  const times = json.happenings.map(({ at, until = at }) => ({ at: Date.parse(at), until: Date.parse(until) }));
  const [first, last] = [places[0], places.at(-1)];
  const toTime = scaleBy(
    { place: first?.left ?? 0, at: times[0]?.at ?? 0 },
    { place: last?.left ?? 0, at: times.at(-1)?.at ?? 0 },
  );
  for (const [index, { left, right }] of places.entries()) {
    expect(Math.abs(toTime(left) - (times[index]?.at ?? 0))).toBeLessThan(10);
    expect(Math.abs(toTime(right) - (times[index]?.until ?? 0))).toBeLessThan(10);
  }
});

/** The drawn duration of an event that follows the run, on the scale of the run's own bar. */
const barAfterRun = (kind: 'work' | 'trouble', seconds: number) => {
  const last = { at: toIsoString(at(45)), until: toIsoString(at(45 + seconds)), what: 'Last', kind };
  const run = { at: toIsoString(at(0)), until: toIsoString(at(45)), what: 'Run', kind: 'work' } as const;
  const page = renderReportHtml({ ...json, happenings: [run, last] });
  const [first, second] = [...page.matchAll(/<i class="(bar[^"]*)" style="[^"]*width:([\d.]+)%/g)];
  return { class: second?.[1], seconds: (45 * Number(second?.[2])) / Number(first?.[2]) };
};

test('a restart that outlasts the run is drawn at its full length', () => {
  expect(barAfterRun('work', 206)).toEqual({ class: 'bar', seconds: expect.closeTo(206, 0) });
});

test('an alarm that lasts for hours does not stretch the axis, and its bar shows that it continues', () => {
  expect(barAfterRun('trouble', 7200)).toMatchObject({ class: 'bar continues' });
});

test('a plot does not show writes for minutes without data', () => {
  const points = [0, 1, 10, 11].map((minute) => ({ at: at(minute * 60), value: 5 }));
  const page = buildReport(aSource({ metrics: [{ name: 'SetTypeCmds', region: 'us-east-1', points }] })).html;
  expect(textOf(page, /<path class="stroke" d="([^"]+)"/).match(/M/g)).toHaveLength(2);
});

test('each curve passes through its data points', () => {
  const curves = [...html.matchAll(/<path class="stroke" d="([^"]+)"/g)].map(([, path = '']) =>
    [...path.matchAll(/([\d.]+),([\d.]+)/g)].map(([, x, y]) => ({ x: Number(x), y: Number(y) })),
  );
  const tops = [...html.matchAll(/<span class="top"[^>]*>([\d.,]+)</g)].map(([, top = '']) => Number(top));
  const series = json.plots.flatMap(({ series: all }, index) =>
    all.map(({ points }) => ({ points, top: tops[index] })),
  );
  expect(curves).toHaveLength(series.length);
  for (const [index, { points, top = 0 }] of series.entries()) {
    const heights = curves[index]?.map(({ y }) => ((size.height - y) * top) / size.height) ?? [];
    for (const { value } of points)
      expect(Math.min(...heights.map((height) => Math.abs(height - value)))).toBeLessThan(0.02);
  }
});

test('a two-day run with per-minute metrics produces a page of less than 1 MB', () => {
  const points = Array.from({ length: 2 * 1440 }, (_, minute) => ({
    at: Date.parse(json.origin.at) + minute * 60_000,
    value: minute * 997,
  }));
  const metrics = ['us-east-1', 'us-west-2'].map((region) => ({ name: 'SetTypeCmds', region, points }));
  const long = buildReport(aSource({ metrics }));
  expect(Report.parse(long.json).plots[0]?.series).toHaveLength(2);
  expect(long.html.length).toBeLessThan(1_000_000);
});
