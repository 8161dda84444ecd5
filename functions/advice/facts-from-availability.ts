import type { Region } from '../contract/region.ts';
import type { Availability } from '../health/availability.ts';
import type { Facts } from './facts.ts';

/**
 * Builds the facts for a page that has no current evidence. `separated` is the Region whose standalone cluster the run
 * published. Pure.
 */
export const buildFactsFromAvailability = (availability: Availability, separated: Region | undefined): Facts => ({
  availability,
  isDeleted: false,
  primary: undefined,
  isPrimaryUnresponsive: false,
  isAuthRejected: false,
  standby: undefined,
  otherRegions: undefined,
  regionWithUnknownRole: undefined,
  separated,
  detachingRegion: undefined,
  successor: undefined,
  isContested: false,
  unpublished: undefined,
  regionsAwaitingApproval: [],
  declinedTarget: undefined,
  activity: undefined,
  problem: undefined,
  paused: undefined,
  caveat: undefined,
  deploymentState: undefined,
  unreadable: [],
  stopped: undefined,
});
