import type { Region } from '../contract/region.ts';
import type { Availability } from '../health/availability.ts';
import type { Facts } from './facts.ts';

/**
 * Builds the facts for a page that has no current evidence. `separated` is the Region that the run published as a
 * standalone cluster. Pure.
 */
export const factsOfVerdict = (availability: Availability, separated: Region | undefined): Facts => ({
  availability,
  primary: undefined,
  isPrimarySilent: false,
  isLoginRefused: false,
  standby: undefined,
  others: undefined,
  blind: undefined,
  separated,
  leaving: undefined,
  successor: undefined,
  isContested: false,
  unpublished: undefined,
  asking: [],
  underWay: undefined,
  problem: undefined,
  paused: undefined,
  remark: undefined,
  deployed: undefined,
  unread: [],
  stopped: undefined,
});
