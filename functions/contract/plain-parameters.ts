import type { Datastore } from './config.ts';
import { hasServices } from './ecs-services.ts';
import { addressMembers, hostMembers, iamAuthMembers, type PlainMember, plainMembers } from './names.ts';

export type PlainParameterSettings = Pick<Datastore, 'plainParameters' | 'ecsServices'>;

/**
 * Lists the plain parameters that a datastore or cache may have, in the order in which they are written. The functions
 * and their IAM grants share this list.
 */
export const listPlainParameterMembers = (cache: PlainParameterSettings): readonly PlainMember[] => {
  // Hosts come last, because a host change starts `Restart`, which needs the other values to be in place.
  if (hasServices(cache)) return [...addressMembers, ...iamAuthMembers, 'port', ...hostMembers];
  return cache.plainParameters ? [...addressMembers, ...plainMembers] : [];
};
