import { type ComponentChildren, h, type JSX } from 'preact';

/** Renders a report section with its heading. Undefined if it has no content. */
export const section = (heading: string, ...children: ComponentChildren[]): JSX.Element | undefined =>
  children.flat().some(Boolean) ? h('section', null, h('h2', null, heading), children) : undefined;

export const list = (lines: readonly string[]): JSX.Element | undefined =>
  lines.length === 0
    ? undefined
    : h(
        'ul',
        null,
        lines.map((text) => h('li', null, text)),
      );

/** `columnWidths` maps each column title to its width in percent. */
export const table = (
  columnWidths: Readonly<Record<string, number>>,
  rows: readonly (readonly ComponentChildren[])[],
): JSX.Element | undefined => {
  const names = Object.keys(columnWidths);
  const columns = Object.values(columnWidths).map((percent) => h('col', { style: `width:${percent}%` }));
  const renderCells = (cells: readonly ComponentChildren[]) =>
    cells.map((cell, index) => h('td', { 'data-head': names[index] }, cell));
  if (rows.length === 0) return undefined;
  return h(
    'table',
    null,
    h('colgroup', null, columns),
    h('thead', null, h('tr', null, names.map(headCell))),
    h(
      'tbody',
      null,
      rows.map((cells) => h('tr', null, renderCells(cells))),
    ),
  );
};

export const badge = ([status, text]: readonly [string, string]): JSX.Element =>
  h('span', { class: `badge ${status}` }, text);

/** Allows line breaks in a long name after a dot, a colon or a slash. */
export const breakable = (text: string): ComponentChildren =>
  text.split(/(?<=[.:/])/).map((part, index) => (index === 0 ? part : [h('wbr', null), part]));

export const headCell = (text: string): JSX.Element => h('th', { scope: 'col' }, text);

/** Prevents line breaks inside a Region name or a duration. */
export const nonBreaking = (text: string): ComponentChildren =>
  text
    .split(/(\b[a-z]{2}(?:-[a-z]+)+-\d\b|\b(?:\d+ (?:h|min) )?\d[\d.]* (?:h|min|m?s)\b)/)
    .map((part, index) => (index % 2 === 1 ? h('span', { class: 'name' }, part) : part));

/** Renders the colour legend. Each entry's key is its CSS class. */
export const legend = (entries: readonly (readonly [tone: string, meaning: string])[]): JSX.Element =>
  h(
    'p',
    { class: 'legend' },
    entries.map(([colourClass, label]) => h('span', { class: colourClass }, label)),
  );
