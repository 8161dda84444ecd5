import { h, type JSX } from 'preact';
import type { Report } from '../contract.ts';
import { formatElapsed } from '../format.ts';
import { nonBreaking, section } from './elements.ts';

/** Renders one bar per stage, proportional to its share of the write downtime. */
export const renderStagesSection = ({ stages = [] }: Report): JSX.Element | undefined => {
  const total = stages.reduce((sum, { ms }) => sum + ms, 0);
  const rows = stages.map(({ what, kind, ms }) =>
    h(
      'li',
      { class: kind },
      h('span', null, nonBreaking(what)),
      h('strong', { class: 'length' }, formatElapsed(ms)),
      h('i', { 'aria-hidden': 'true', style: `width:${((100 * ms) / total).toFixed(1)}%` }),
    ),
  );
  return section('Where the time went', rows.length > 0 && h('ol', { class: 'stages' }, rows));
};
