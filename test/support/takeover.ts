import type { Datastore } from '../../functions/contract/config.ts';
import type { DnsLookup } from '../../functions/contract/touch.ts';
import { endpointOf, sessions, west } from './sessions.ts';

export const record = 'sessions.example.internal';
export const name = 'sessions-ha.example.internal';
export const takeover = { name, region: west, endpoint: endpointOf(west) };
export const withTakeover: Datastore = { ...sessions, dns: { zone: 'Z0SESSIONS0EXAMPLE', record, ttl: 5, takeover } };

/** A resolver's responses for the DNS record and the takeover name. `absent` and `unknown` are not hosts. */
export const resolving = (ofRecord: string, ofName: string = record): DnsLookup[] =>
  Object.entries({ [record]: ofRecord, [name]: ofName }).map(([asked, answer]) =>
    answer === 'absent' || answer === 'unknown'
      ? { name: asked, outcome: answer, txt: [] }
      : { name: asked, outcome: 'found', cname: answer, txt: [] },
  );
