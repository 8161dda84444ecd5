import { expect, test } from '@jest/globals';
import { publishParameters } from '../../../functions/handlers/publish-parameters.ts';
import { canonicalJson } from '../../../functions/state/published-parameter.ts';
import { assessmentOf } from '../../support/evidence.ts';
import type { Stage } from '../../support/ports.ts';
import { endpointParameter, stage, switchParameter } from '../../support/ports.ts';
import { recordOf } from '../../support/readings.ts';
import type { Change } from '../../support/run.ts';
import {
  afterCall,
  aRun,
  claimedBy,
  fails,
  incidentOf,
  publishedAs,
  really,
  setAutomationSwitch,
} from '../../support/run.ts';
import { ago, east, instant, now, west } from '../../support/sessions.ts';
import { third, threeView } from '../../support/three-regions.ts';

/** us-west-2 is promoted, verified, and about to be published. */
const promoted = (parts: Parameters<typeof afterCall>[1] = {}): Stage => {
  const it = afterCall(stage(), parts);
  it.reality.primary = west;
  it.reality.dark.clear();
  return it;
};
const publish = (it: Stage, run = aRun()) => publishParameters(it.ports, it.settings)({ state: { run } });
const record = recordOf(west, 2, { promotedAt: instant(ago(300)) });

test('PublishParameters writes this Region with the epoch of its call and nudges the others, and a retry writes nothing', async () => {
  const it = promoted();
  const published = { record, version: 2, nudged: [east] };
  expect(await publish(it)).toEqual(published);
  expect(it.ports.parameters.current(west, endpointParameter)?.value).toBe(canonicalJson(record));
  expect(it.hooks.changes).toEqual([`write ${endpointParameter}`, `nudge ${east}`]);
  expect(incidentOf(it)?.intent?.publishedAt).toBe(instant(now));

  expect(await publish(it)).toEqual(published);
  expect(it.hooks.changes.filter((change) => change.startsWith('write'))).toHaveLength(1);
});

test.each<[error: string, what: string, happen: Change]>([
  ['ClaimLost', 'another run holds the lock', claimedBy('another')],
  [
    'ClaimLost',
    'the recorded call is of another run',
    (it) => claimedBy(aRun().execution.id)(afterCall(it, { owner: 'another' })),
  ],
  ['SwitchedOff', 'the automation switch was turned off', setAutomationSwitch('off')],
  ['SwitchedOff', 'the automation switch has an unknown value', setAutomationSwitch('?')],
  ['Superseded', 'a higher epoch is published here', publishedAs(recordOf(east, 3))],
  ['PublicationFailed', 'this Region still reports the previous primary', really({ primary: east })],
  [
    'PublicationFailed',
    'this Region reports no primary',
    ({ reality }) => reality.views.set(west, threeView('nowhere')),
  ],
  ['AnotherRegionPromoted', 'a third Region is primary', ({ reality }) => reality.views.set(west, threeView(third))],
  ['PublicationFailed', 'the cluster left its group without a request', really({ separated: west })],
  ['PublicationFailed', 'its own APIs do not respond', ({ reality }) => reality.dark.add(west)],
])('PublishParameters fails with %s and writes nothing if %s', async (name, _, happen) => {
  const it = promoted();
  happen(it);
  await expect(publish(it)).rejects.toMatchObject({ name });
  expect(it.hooks.changes).toEqual([]);
});

test('a manual run publishes even if the automation switch is off', async () => {
  const it = promoted();
  setAutomationSwitch('off')(it);
  expect(await publish(it, aRun({ trigger: 'manual' }))).toMatchObject({ version: 2 });
});

test('an unreadable switch fails PublishParameters with an error that is retried', async () => {
  const it = promoted();
  it.hooks.before(`parameters.read ${switchParameter}`, () => it.reality.dark.add(west));
  await expect(publish(it)).rejects.toMatchObject({
    name: 'PublicationFailed',
    message: expect.stringContaining('the automation switch for sessions could not be read'),
  });
  expect(it.hooks.changes).toEqual([]);
});

test('a separated cluster is published as separated if this run separated it, or if it was already published that way', async () => {
  const called = promoted({ separateCalledAt: instant(now) });
  really({ separated: west })(called);
  expect((await publish(called)).record).toMatchObject({ separated: true, primaryRegion: west });

  const again = promoted();
  really({ separated: west })(again);
  publishedAs(recordOf(west, 1, { separated: true }))(again);
  expect((await publish(again)).record).toMatchObject({ separated: true });

  // The promotion took effect before the separation did.
  expect((await publish(promoted({ separateCalledAt: instant(now) }))).record).not.toHaveProperty('separated');
});

test('a Region that was published as the primary before keeps its time of promotion', async () => {
  const it = promoted({ kind: 'adopt', from: west });
  publishedAs(recordOf(west, 1, { promotedAt: instant(ago(999)) }))(it);
  expect((await publish(it)).record).toMatchObject({ epoch: { counter: 2 }, promotedAt: instant(ago(999)) });
});

test('PublishParameters does not wait for an unreachable Region or a failed nudge', async () => {
  const it = promoted();
  const dark = { by: 'primaryApi', verdict: 'down', outside: true, detail: 'dark' } as const;
  const assessment = assessmentOf({ roles: { primary: east, here: 'SECONDARY', disagree: [] }, confirmations: [dark] });
  const state = { run: aRun(), assessment };
  expect(await publishParameters(it.ports, it.settings)({ state })).toMatchObject({ nudged: [] });
  fails(`functions.triggerReconcile ${east}`)(it);
  expect(await publish(it)).toMatchObject({ nudged: [] });
});
