import { expect, test } from '@jest/globals';
import type { DnsLookup } from '../../../../functions/contract/touch.ts';
import type { Ports } from '../../../../functions/ports.ts';
import { checkTakeover } from '../../../../functions/publication/io/canary.ts';
import { record, stage } from '../../../support/ports.ts';
import { primaryLost, touchAnswer } from '../../../support/readings.ts';
import { endpointOf, sessions, west } from '../../../support/sessions.ts';

const takeover = { name: 'sessions-ha.example.internal', region: west, endpoint: endpointOf(west) };
const observation = primaryLost({ datastore: { ...sessions, dns: { zone: 'Z1', record, ttl: 5, takeover } } });

// The takeover stack cannot roll back once the flag is in its bucket.
test.each<[string, Pick<DnsLookup, 'outcome' | 'cname'>, raised: string[], reasons: string[]]>([
  ['does not exist', { outcome: 'absent' }, [], ['FlagUnseen']],
  ['cannot be resolved', { outcome: 'unknown' }, [], []],
  ['points to the record', { outcome: 'found', cname: record }, ['_canary'], ['FlagUnseen']],
  ['points to the takeover Region', { outcome: 'found', cname: takeover.endpoint }, ['_canary'], []],
])("if the canary's name %s (%j), the flags %j are raised, and %j is found", async (_, resolved, flags, reasons) => {
  const raised: string[] = [];
  const names = [{ name: `_canary.${takeover.name}`, txt: [], ...resolved }];
  const ports = {
    functions: { ...stage().ports.functions, touchCache: async () => touchAnswer({ names }) },
    flags: { raise: async (flag: string) => void raised.push(flag) } as Ports['flags'],
  };
  const findings = await checkTakeover(ports, { observation });
  expect([raised, findings.map(({ reason }) => reason)]).toEqual([flags, reasons]);
});
