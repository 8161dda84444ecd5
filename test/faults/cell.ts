import type { CallSite, Fault } from '../../sandbox/faults.ts';
import { describeSite, places, type Site } from './call-site.ts';
import type { FlowName } from './flows.ts';

/** One test case: a flow with a fault at one of its calls. */
export interface Cell {
  readonly flow: FlowName;
  readonly site: Site;
  readonly fault: Fault;
  /**
   * `heals`: the fault affects every call until it is healed a few minutes later, or once if it is a crash. The primary
   * must then be published without intervention. `never`: the fault lasts until the end while everything else is
   * healed. Every guarantee must then hold, and the Regions must converge or a page must be sent.
   */
  readonly ends: 'heals' | 'never';
}

/** The fault of a cell, as a rule of the fault plan. */
export const ruleOf = ({ site, fault, ends }: Cell): { readonly site: CallSite; readonly fault: Fault } => {
  const { at, to, ...call } = site;
  const once = ends === 'heals' && fault.kind.startsWith('crash');
  return { site: { ...call, from: places[at], region: places[to], ...(once && { times: 1 }) }, fault };
};

/** One line of text. `--cell` accepts it. */
export const describeCell = ({ flow, site, fault, ends }: Cell): string =>
  `${flow} ${ends}: ${describeSite(site)} ${fault.kind}`;
