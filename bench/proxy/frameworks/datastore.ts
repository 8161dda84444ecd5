import { setTimeout as wait } from 'node:timers/promises';
import { redisKeys } from '../../../functions/contract/names.ts';
import { formatEpoch } from '../../../functions/shared/epoch.ts';
import { startDns } from '../../../sandbox/dns.ts';
import { SandboxError } from '../../../sandbox/world/options.ts';
import { Servers } from '../../production/servers.ts';
import { type Member, port, startMember } from './member.ts';

/** The DNS name that points to the current primary. */
export const primaryName = 'primary.bench.cache.amazonaws.com';

const eastPlace = { region: 'us-east-1', host: 'east.bench.cache.amazonaws.com', ip: '127.0.1.1' };
const westPlace = { region: 'us-west-2', host: 'west.bench.cache.amazonaws.com', ip: '127.0.2.1' };

export interface Datastore {
  readonly east: Member;
  readonly west: Member;
  readonly ca: string;
  readonly nameserver: string;
  /** Updates the key and the DNS name. Returns the time just before the update. */
  readonly announce: (primary: Member) => Promise<number>;
}

/** Starts DNS and two members, with `east` as the primary. They stop when the namespace is destroyed. */
export const startDatastore = async (): Promise<Datastore> => {
  const names = new Map([eastPlace, westPlace].map(({ host, ip }) => [host, ip]));
  const dns = await startDns({ port: 53, zones: () => [], names: () => names });
  const servers = new Servers([primaryName, ...names.keys()]);
  const east = await startMember(servers, eastPlace);
  const west = await startMember(servers, westPlace);
  let counter = 0;
  const announce = async ({ control, region, ip }: Member): Promise<number> => {
    const at = Date.now();
    counter += 1;
    names.set(primaryName, ip);
    await control.set(redisKeys.primary, formatEpoch({ counter, region }));
    return at;
  };
  await announce(east);
  await demote(west, east);
  return { east, west, announce, ca: servers.certificate.ca, nameserver: `${dns.host}:${dns.port}` };
};

/** Resolves once the member is replicating from this primary. */
export const demote = async ({ control, region }: Member, primary: Member): Promise<void> => {
  await control.replicaof(primary.ip, port);
  const deadline = Date.now() + 20_000;
  while (!(await control.info('replication')).includes('master_link_status:up')) {
    if (Date.now() > deadline) throw new SandboxError(`${region} is not replicating from ${primary.region}`);
    await wait(50);
  }
};
