import { deploymentNames } from '../../functions/contract/deployment.ts';
import { maxEpochCounter } from '../../functions/contract/epoch.ts';
import { names, redisKeys } from '../../functions/contract/names.ts';
import { singleShardTag } from '../../functions/redis/hash-tags.ts';
import type { Stage } from '../stage/stage.ts';
import { type Act, fault, person, tampering } from './act.ts';
import { endpointActs } from './parameter-acts.ts';

/** Our parameters, keys and journal items are deleted, overwritten, or restored to an earlier value. */

const setEndpoint =
  (getValue: (stage: Stage, region: string) => string | undefined): Act['begin'] =>
  (stage, region) =>
    stage.people.putParameter(region, names.endpointParameter(stage.datastore), getValue(stage, region));

export const setKey =
  (value: string | undefined): Act['begin'] =>
  ({ caches, see }, region) => {
    if (see.acceptsWrites(region)) caches.overwriteKey(region, value);
  };

const withTypo = ({ see }: Stage, region: string): string =>
  JSON.stringify({ ...see.published(region), primary: `x${see.published(region)?.primary}` });

const fromOtherRegion = ({ see, regions }: Stage, region: string): string | undefined =>
  JSON.stringify(see.published(regions.find((each) => each !== region) ?? region));

const restoreFirstValue: Act['begin'] = ({ people, datastore, history }, region) => {
  const parameter = names.endpointParameter(datastore);
  const first = history.entries.find(
    ({ name, region: where, detail }) =>
      name === 'ssm:PutParameter' && where === region && detail?.parameter === parameter && detail.value !== undefined,
  );
  return first && people.putParameter(region, parameter, String(first.detail?.value));
};

const parameterActs: readonly Act[] = [
  person(
    1,
    'endpoint-deleted',
    'the parameter in @ is deleted',
    setEndpoint(() => undefined),
  ),
  person(1, 'endpoint-copied', 'the parameter in @ is restored from another Region', setEndpoint(fromOtherRegion)),
  person(1, 'endpoint-typo', 'the host in the parameter in @ gets a typo', setEndpoint(withTypo)),
  person(
    1,
    'endpoint-invalid',
    'the parameter in @ is overwritten with nonsense',
    setEndpoint(() => 'sessions-usw2'),
  ),
  person(1, 'endpoint-first-value', 'the first value of the parameter in @ comes back', restoreFirstValue),
  person(1, 'switch-invalid', 'the automation switch for @ gets an unknown value', ({ people }, region) =>
    people.setAutomationSwitch(region, 'maintenance'),
  ),
  person(1, 'acknowledgement-invalid', 'the acknowledgement for @ is not JSON', (stage, region) =>
    stage.people.putParameter(region, deploymentNames(stage.config).acknowledgedParameter(stage.datastore), 'yes'),
  ),
];

const keyActs: readonly Act[] = [
  person(1, 'key-invalid', 'the key in @ gets nonsense', setKey('us-west-2')),
  person(1, 'key-first-value', 'the key in @ comes back from a backup', setKey('1 us-east-1')),
  ...Object.entries({ high: 40, future: 4e9, max: maxEpochCounter }).map(([what, counter]) =>
    person(1, `key-${what}-epoch`, `the key gets the epoch "${counter} @"`, ({ caches, see, regions }, region) => {
      for (const each of regions.filter(see.acceptsWrites)) caches.overwriteKey(each, `${counter} ${region}`);
    }),
  ),
  ...Object.entries({
    invalid: () => 'x',
    'max-count': (now: number) => JSON.stringify({ writtenAt: now, count: Number.MAX_SAFE_INTEGER }),
    future: (now: number) => JSON.stringify({ writtenAt: now * 2, count: 1000 }),
  }).map(([what, valueAt]) =>
    person(1, `heartbeat-${what}`, `the heartbeat in @ is overwritten (${what})`, ({ caches, see, now }, region) => {
      const key = redisKeys.heartbeat(singleShardTag);
      if (see.acceptsWrites(region)) caches.nemesis.overwrite(caches.clusterIn(region), key, valueAt(now()));
    }),
  ),
];

const journalActs: readonly Act[] = [
  ...(['incident', 'probe', 'reconcile'] as const).map((item) =>
    fault(1, `journal-loses-${item}`, `the item ${item} of the journal in @ is lost`, ({ journals }, region) =>
      journals.forget(region, item),
    ),
  ),
  fault(1, 'journal-restored', 'the journal in @ is restored later to how it is now', ({ journals, after }, region) => {
    after(4 * 60_000, journals.save(region));
  }),
];

/** For a datastore. */
export const tamperingActs: readonly Act[] = [
  ...endpointActs,
  ...tampering(...parameterActs, ...keyActs, ...journalActs),
];

/** For a cache under `backups`. */
export const forgedEndpoint: readonly Act[] = tampering(
  person(
    1,
    'endpoint-forged',
    'the parameter in @ is forged',
    setEndpoint(({ see }, region) => {
      const host = see.published(region)?.configuration ? 'configuration' : 'primary';
      const forged = { [host]: 'cache.example.org', primaryRegion: region, epoch: { counter: 50, region } };
      return JSON.stringify({ ...see.published(region), ...forged });
    }),
  ),
);
