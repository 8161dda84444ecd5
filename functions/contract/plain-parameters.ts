import type { Datastore } from './config.ts';
import { hasServices } from './ecs-services.ts';
import { addressMembers, hostMembers, loginMembers, type PlainMember, plainMembers } from './names.ts';

export type Copying = Pick<Datastore, 'plainParameters' | 'ecsServices'>;

/** The plain parameters that a datastore or cache may have, in the order of writing. Functions and grants share it. */
export const copiedMembers = (cache: Copying): readonly PlainMember[] => {
  // A change of a host starts `Restart`, which then finds the other values in place.
  if (hasServices(cache)) return [...addressMembers, ...loginMembers, 'port', ...hostMembers];
  return cache.plainParameters ? [...addressMembers, ...plainMembers] : [];
};
