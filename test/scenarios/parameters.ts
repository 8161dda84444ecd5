import type { Entry } from '../../sandbox/history.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { failOverPrimary, hour, losePrimary, minute, staysFor, untilPublished } from './moves.ts';

const endpoint = '/failover/sessions/endpoint';
const foreign = 'cache.example.org';

const untilPublishedAs = (stage: Stage, region: string, primary: string): Promise<void> =>
  stage.until(`${region} publishes ${primary}`, () => stage.see.published(region)?.primaryRegion === primary, {
    within: 10 * minute,
  });

/** Published parameters that others change. */
export const parameters: readonly Scenario[] = [
  {
    name: 'parameter-overwritten-with-nonsense',
    about: "The primary's own parameter is overwritten with nonsense: Reconcile publishes it again.",
    play: async (stage) => {
      await stage.people.putParameter(stage.primary, endpoint, 'nonsense');
      await untilPublished(stage, stage.primary, 10 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'parameter-of-the-copy-overwritten-with-nonsense',
    about: "The secondary's parameter is overwritten with nonsense: it copies the primary's record again.",
    play: async (stage) => {
      await stage.people.putParameter(stage.preferred, endpoint, '{"epoch":');
      await untilPublishedAs(stage, stage.preferred, stage.primary);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'parameter-overwritten-with-an-older-epoch',
    about: 'After a failover someone writes the old record into both Regions: the new one is published again.',
    play: async (stage) => {
      const before = JSON.stringify(stage.see.published(stage.primary));
      losePrimary(stage);
      await untilPublished(stage);
      stage.network.heal(stage.primary);
      await stage.advance(3 * minute);
      await stage.people.putParameter(stage.primary, endpoint, before);
      await untilPublishedAs(stage, stage.primary, stage.preferred);
      await stage.people.putParameter(stage.preferred, endpoint, before);
      await untilPublishedAs(stage, stage.preferred, stage.preferred);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'parameter-deleted-in-a-loss',
    about:
      "The secondary Region's parameter is deleted when the primary Region goes down: the secondary cannot check the primary without it, so the failover either succeeds or is paged.",
    play: async (stage) => {
      await stage.people.putParameter(stage.preferred, endpoint, undefined);
      losePrimary(stage);
      await stage.advance(10 * minute);
    },
  },
  {
    name: 'parameter-forged-to-a-foreign-host',
    about:
      'Someone writes a record with a higher epoch and a foreign host in the secondary Region: no Region copies it, the primary republishes itself with a higher epoch, and a page is sent.',
    play: async (stage) => {
      const record = stage.see.published(stage.preferred);
      const forged = { ...record, primary: foreign, epoch: { counter: 40, region: stage.primary } };
      await stage.people.putParameter(stage.preferred, endpoint, JSON.stringify(forged));
      await staysFor(stage, 6 * minute);
      for (const region of stage.regions)
        if (stage.see.published(region)?.primary === foreign) throw new Error(`a forged host stands in ${region}`);
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['ParameterEdited'] },
  },
];

/**
 * Plain parameters contain one host name or port each, for clients that cannot parse JSON. They must agree with the
 * published record.
 */
export const plainParameters: readonly Scenario[] = [
  {
    name: 'plain-parameters-in-a-loss',
    about:
      'The primary Region goes down: the plain parameters are updated in the new primary Region, and in the old one once it recovers.',
    shape: 'plain',
    play: failOverPrimary,
    expect: { promotions: 1, primary: 'us-west-2', movedWithin: 10 * minute },
  },
  {
    name: 'plain-parameters-refused-after-the-record',
    about:
      "The secondary Region's record is written, but later writes fail for six minutes: a page is sent, and Reconcile then writes the rest.",
    shape: 'plain',
    play: async (stage) => {
      const isWritten = ({ kind, name, region }: Entry) =>
        kind === 'effect' && name === 'ssm:PutParameter' && region === 'us-west-2';
      const refused = { service: 'ssm', operation: 'PutParameter', region: 'us-west-2', callers: 'functions' } as const;
      let heal = (): void => {};
      const unfollow = stage.history.follow((entry) => {
        if (!isWritten(entry)) return;
        unfollow();
        heal = stage.faults.add(refused, { kind: 'deny' });
      });
      losePrimary(stage);
      await untilPublished(stage);
      await stage.advance(6 * minute);
      heal();
      await stage.next('the rest is written', isWritten, { within: hour });
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['PublicationFailed'] },
  },
  {
    name: 'plain-parameters-changed-by-somebody',
    about:
      'Someone overwrites a plain parameter in one Region and deletes one in the other: both are written again, and a page is sent.',
    shape: 'plain',
    play: async (stage) => {
      const { people, primary, preferred } = stage;
      await people.putParameter(primary, '/failover/sessions/primary', 'cache.example.org');
      await people.putParameter(preferred, '/failover/sessions/port', undefined);
      await staysFor(stage, 5 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['ParameterEdited'] },
  },
];
