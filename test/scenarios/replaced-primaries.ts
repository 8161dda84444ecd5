import { transientMs } from '../../functions/problems/catalogue.ts';
import { expectGdfOutput } from '../stage/actors/gdf.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import {
  epochIn,
  failOverPrimary,
  minute,
  second,
  untilApprovalRequested,
  untilKey,
  untilPaged,
  untilPublished,
  untilSettled,
} from './moves.ts';

/** An operator approves a failover during a network partition. The old primary keeps accepting writes. */
const failOverDuringPartition = async (stage: Stage): Promise<void> => {
  stage.network.cut(stage.primary, stage.preferred);
  await untilApprovalRequested(stage);
  await stage.people.approve(stage.preferred, 'ann');
  await untilPublished(stage);
};

/** Waits until the old primary's key points to the successor while that cache still accepts writes. */
const untilFenced = async (stage: Stage, within = 70 * second): Promise<void> => {
  await untilKey(stage, { value: epochIn(stage, stage.preferred), within });
  if (!stage.see.acceptsWrites(stage.primary)) throw new Error('the key came by replication');
};

const untilInDns = ({ until, see, preferred }: Stage): Promise<void> =>
  until('the record has followed', () => see.record() === see.host(preferred), { within: 5 * minute });

/** A primary keeps accepting writes after another Region has taken over. */
export const replacedPrimaries: readonly Scenario[] = [
  {
    name: 'replaced-primary-overrules-a-false-epoch',
    about: 'The key points to the old primary with an epoch ahead of the clock. That Region still stops its clients.',
    shape: 'default',
    play: async (stage) => {
      stage.caches.overwriteKey(stage.primary, '4000000000 us-east-1');
      await stage.advance(5 * second);
      await failOverDuringPartition(stage);
      await untilInDns(stage);
      await untilKey(stage, { value: '4000000001 us-west-2', within: 70 * second });
      if (!stage.see.acceptsWrites(stage.primary)) throw new Error('the key came by replication');
    },
    expect: { promotions: 1, pages: ['someone wrote a false epoch'] },
  },
  {
    name: 'replaced-primary-reads-its-successor-in-dns',
    about:
      'During a network partition, the old primary writes its successor to its own key, and does so again after a flush. It reports this in a single page.',
    shape: 'default',
    play: async (stage) => {
      const { primary, preferred, network, see } = stage;
      // A paused cache cannot be flushed. For a cache user that may not pause it, only the key stops any client.
      stage.caches.nemesis.ail(stage.caches.clusterIn(primary), 'no-pause');
      await failOverDuringPartition(stage);
      await untilInDns(stage);
      await untilFenced(stage);
      // The schedule fires at any second of its minute, so two passes can be two minutes apart.
      await untilPaged(stage, `so clients that follow it do not write to ${primary}`, transientMs + 2 * minute);
      stage.caches.overwriteKey(primary, undefined);
      await untilFenced(stage, 130 * second);
      await expectGdfOutput(stage, 'gdf status sessions', { status: 1, words: /us-east-1 \(epoch 1\), outdated/ });
      await expectGdfOutput(stage, `gdf plan sessions --region ${primary}`, {
        status: 1,
        words: /only if us-west-2 is not the primary/,
      });
      network.cut('outside', preferred);
      await expectGdfOutput(stage, 'gdf status sessions', {
        status: 1,
        words: /will be lost.\s+If us-west-2 has taken over/,
      });
      await stage.advance(4 * minute);
      const subjects = see.pages(primary).map(({ detail }) => String(detail?.subject));
      if (subjects.filter((each) => !each.startsWith('ALARM')).length !== 1) throw new Error(`pages: ${subjects}`);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  ...[false, true].map(
    (isApiDown): Scenario => ({
      name: `replaced-primary-returns${isApiDown ? '-without-its-api' : ''}`,
      about: `The old primary recovers${isApiDown ? " before ElastiCache's API" : ''} and is demoted late: its key points to the successor before the demotion.`,
      play: async (stage) => {
        await failOverPrimary(stage);
        stage.elasticache.delays.resync = 3 * minute;
        if (isApiDown) stage.faults.add({ service: 'elasticache', region: stage.primary }, { kind: '500-before' });
        stage.network.heal(stage.primary);
        await untilFenced(stage);
      },
      expect: { promotions: 1, primary: 'us-west-2' },
    }),
  ),
  {
    name: 'replaced-primary-is-kept-after-all',
    about:
      'ElastiCache reverts the promotion after the old primary has written its successor to the key: the key is pointed back automatically.',
    shape: 'default',
    play: async (stage) => {
      const { primary, see } = stage;
      stage.elasticache.behaviour.promotion = 'taken-back';
      await failOverDuringPartition(stage);
      await untilInDns(stage);
      await untilFenced(stage);
      await untilPaged(stage, 'PromotionUndone', 10 * minute);
      stage.network.mend(primary, stage.preferred);
      await stage.until('the key leads back', () => see.announced(primary) === epochIn(stage, primary), {
        within: 2 * minute,
      });
    },
    expect: { promotions: 1, primary: 'us-east-1' },
  },
  {
    name: 'replaced-primary-knows-nothing',
    about:
      'The old primary cannot detect the failover through DNS or the network: gdf will not publish it, a run from the console gets a lower epoch than the successor, and an acknowledgement only causes a page.',
    shape: 'default',
    play: async (stage) => {
      const { primary } = stage;
      stage.network.route53('down');
      await failOverDuringPartition(stage);
      await stage.advance(2 * minute);
      await expectGdfOutput(stage, `gdf failover sessions --region ${primary}`, {
        status: 2,
        words: /us-west-2 has taken over/,
      });
      await stage.people.start(primary);
      await untilKey(stage, { value: `2 ${primary}`, within: minute });
      await expectGdfOutput(stage, 'gdf acknowledge sessions', { status: 0, words: /\S+ acknowledged the / });
      await untilPaged(stage, 'an acknowledgement indicates that us-west-2 has taken over', 4 * minute);
      await untilKey(stage, { value: `2 ${primary}` });
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'edited-parameter-does-not-fence',
    about:
      "While the standby is unreachable, someone points the primary Region's parameter to it, also marking it as separated: the key is unchanged.",
    play: async (stage) => {
      const { primary, preferred: region, see } = stage;
      const original = see.published(primary);
      const put = (value: unknown) =>
        stage.people.putParameter(primary, '/failover/sessions/endpoint', JSON.stringify(value));
      stage.network.blackout(region);
      for (const more of [{}, { separated: true }]) {
        await put({
          ...original,
          epoch: { counter: 9, region },
          primaryRegion: region,
          primary: see.host(region),
          ...more,
        });
        await stage.advance(2 * minute);
        await untilKey(stage, { value: `1 ${primary}` });
      }
      await put(original);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'paused-region-is-promoted-back-in-the-console',
    about:
      "A paused Region never copied its successor, which then goes down: once promoted and resumed, it outranks the successor's epoch.",
    play: async (stage) => {
      const { primary, preferred, people, see } = stage;
      stage.network.route53('down');
      await people.setAutomationSwitch(primary, 'off');
      await people.promote(preferred);
      await untilPublished(stage);
      await untilSettled(stage);
      const lost = see.published(preferred)?.epoch.counter ?? 0;
      stage.network.blackout(preferred);
      await stage.advance(2 * minute);
      await people.promote(primary);
      await people.setAutomationSwitch(primary, undefined);
      await stage.until('a higher epoch', () => (see.published(primary)?.epoch.counter ?? 0) > lost, {
        within: 5 * minute,
      });
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
];
