import { expect } from '@jest/globals';
import { hostMembers, names } from '../../functions/contract/names.ts';
import type { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import { hourMs, minuteMs } from '../../functions/shared/time.ts';
import { checkAll, describeViolation } from '../../sandbox/checkers.ts';
import { incidentsOf, parseAlert } from '../explore/pager.ts';
import { untilPaged, untilPublished } from '../scenarios/moves.ts';
import { simulateRun } from '../simulation.ts';
import type { Scenario, Stage } from '../stage/stage.ts';

/** Shared helpers for the edited-parameter tests. Each world has a pager, and an ECS service in each Region. */

export const [east, west, europe] = ['us-east-1', 'us-west-2', 'eu-central-1'];
export const foreign = 'cache.stranger.example';

/** Runs a story and checks every safety guarantee. */
export const runWithGuarantees = async (setting: Partial<Scenario>, play: Scenario['play']): Promise<void> => {
  const { failure, record } = await simulateRun({
    seed: 1,
    scenario: {
      ...{ name: 'edit', about: 'Somebody edits a parameter.', ecsServices: true, channels: true, play },
      ...{ profile: 'economy', pace: { writeEveryMs: hourMs, lookEveryMs: hourMs }, expect: { converges: false } },
      ...setting,
    },
  });
  if (failure) throw failure;
  expect(checkAll(record).flatMap((each) => (each.id.startsWith('N') ? describeViolation(each) : []))).toEqual([]);
};

export type Edit = (real: PublishedEndpoint) => object;

export const host: Edit = ({ configuration }) => (configuration ? { configuration: foreign } : { primary: foreign });
export const higher: Edit = ({ epoch }) => ({ epoch: { ...epoch, counter: epoch.counter + 5 } });
export const separated: Edit = () => ({ separated: true });
export const naming =
  (region: string): Edit =>
  ({ epoch }) => ({ primaryRegion: region, epoch: { counter: epoch.counter + 5, region } });

export const edit = async (
  { see, people, datastore }: Stage,
  region: string,
  edits: readonly Edit[],
): Promise<void> => {
  const real = see.published(region);
  if (!real) throw new Error(`${region} publishes nothing`);
  const value = Object.assign({}, real, ...edits.map((each) => each(real)));
  await people.putParameter(region, names.endpointParameter(datastore), JSON.stringify(value));
};

/** The hosts of a Region's plain parameters. */
export const plainHosts = ({ history, datastore }: Stage, region: string): readonly unknown[] =>
  hostMembers.flatMap(
    (member) =>
      history.entries.findLast(
        (entry) =>
          entry.kind === 'effect' &&
          entry.region === region &&
          entry.detail?.parameter === names.plainParameter(datastore, member),
      )?.detail?.value ?? [],
  );

/** The Regions that have opened an incident for an edit. */
export const regionsWithIncident = ({ history }: Stage): readonly unknown[] =>
  incidentsOf({
    alerts: history.entries
      .filter(({ kind, name }) => kind === 'notice' && name.endsWith('failover-pager'))
      .map(parseAlert),
  })
    .filter(({ key }) => key.includes('ParameterEdited'))
    .map(({ region }) => region);

export const separable = { policy: { separation: 'approve', promotion: 60 } } as const;

/** us-east-1 is lost, and operators approve that us-west-2 leaves the Global Datastore. */
export const separate = async (stage: Stage): Promise<void> => {
  stage.elasticache.behaviour.failoverWhilePrimaryDark = 'refused';
  stage.network.blackout(east);
  await untilPaged(stage, `SEPARATE ${west}`);
  await stage.people.approve(west, 'ann');
  await untilPublished(stage, west, 30 * minuteMs);
};
