import type { Resolved } from '../contract/touch.ts';
import { normalizeHost } from '../shared/host.ts';
import { inTime } from './connections.ts';
import type { Surroundings } from './on-every-shard.ts';

/**
 * NXDOMAIN, and an answer without data. Any other failure proves nothing, in particular SERVFAIL and a missing answer.
 */
const absentCodes: readonly unknown[] = ['ENOTFOUND', 'ENODATA'];

/**
 * Asks for the CNAME and the TXT record of a name at once. `absent` is a positive answer: neither exists. Never
 * rejects.
 */
export const resolveName = async (surroundings: Surroundings, name: string): Promise<Resolved> => {
  const { network } = surroundings;
  const [cname, txt] = await Promise.allSettled([
    inTime(surroundings, network.cname(name)),
    inTime(surroundings, network.txt(name)),
  ]);
  const found = [cname, txt].some((answer) => answer.status === 'fulfilled' && answer.value.length > 0);
  const absent = [cname, txt].every(
    (answer) => answer.status === 'rejected' && absentCodes.includes(Object(answer.reason).code),
  );
  const [target] = cname.status === 'fulfilled' ? cname.value : [];

  return {
    name,
    outcome: found ? 'found' : absent ? 'absent' : 'unknown',
    ...(target && { cname: normalizeHost(target) }),
    txt: txt.status === 'fulfilled' ? [...txt.value] : [],
  };
};
