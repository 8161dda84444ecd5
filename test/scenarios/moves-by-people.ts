import type { Scenario, Stage } from '../stage/stage.ts';
import { minute, second, untilPaged, untilPublished, untilSettled } from './moves.ts';

/** A request that moves a healthy primary. It overrides the guards against that, so a second person must approve. */
const move = {
  override: ['DataStillArriving', 'TooFewConfirmations', 'NotPersistent'],
  reason: 'maintenance',
  requestedBy: 'ada',
};

/** Two colleagues move the primary to that Region: one starts the run, the other approves it. */
const moveTo = async (stage: Stage, region: string): Promise<void> => {
  const questions = (): number =>
    stage.see.pages(region).filter(({ detail }) => String(detail?.subject).startsWith('APPROVE?')).length;
  const before = questions();
  await stage.people.start(region, move);
  await stage.until('people are asked', () => questions() > before, { within: 10 * minute });
  await stage.people.approve(region, 'bob');
};

/** Waits until every Region publishes the cluster that accepts writes. */
const untilWriterIsPublished = (stage: Stage, within: number): Promise<void> =>
  stage.until(
    'every Region leads clients to the primary',
    () => stage.regions.every((region) => stage.see.published(region)?.primaryRegion === stage.see.writer()),
    { within },
  );

const loseAgain = async (stage: Stage): Promise<void> => {
  stage.network.blackout(stage.primary);
  await untilPublished(stage);
  await stage.advance(2 * minute);
};

/** Ordinary operator actions at the wrong moment. Clients must still be pointed to the cluster that accepts writes. */
export const movesByPeople: readonly Scenario[] = [
  {
    name: 'plain-run-while-a-colleague-moves-the-primary',
    about: 'A plain run starts in the old Region 20 s after a colleague moved the primary: it publishes nothing.',
    play: async (stage) => {
      await moveTo(stage, stage.preferred);
      await stage.advance(20 * second);
      await stage.people.start(stage.primary, {});
      await stage.advance(2 * minute);
      await untilWriterIsPublished(stage, 2 * minute);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'moved-there-and-back-within-a-minute',
    about:
      'An operator promotes the secondary and, as soon as it accepts writes, the old primary again: clients follow.',
    play: async (stage) => {
      await moveTo(stage, stage.preferred);
      await stage.until('the secondary takes writes', () => stage.see.writer() === stage.preferred, {
        within: 5 * minute,
      });
      await promoteOnceAccepted(stage, stage.primary);
      await stage.advance(2 * minute);
      await untilWriterIsPublished(stage, 2 * minute);
    },
    expect: { promotions: 1, primary: 'us-east-1' },
  },
  {
    name: 'promoted-home-while-automation-was-off',
    about:
      'With every automation switch off, an operator moves the primary and promotes the home Region an hour later: automation catches up once it is turned on.',
    play: async (stage) => {
      for (const region of stage.regions) await stage.people.setAutomationSwitch(region, 'off');
      await moveTo(stage, stage.preferred);
      await stage.advance(60 * minute);
      await stage.people.promote(stage.primary);
      await stage.advance(3 * minute);
      await untilSettled(stage);
      for (const region of stage.regions) await stage.people.setAutomationSwitch(region, undefined);
      await untilWriterIsPublished(stage, 2 * minute);
    },
    expect: { promotions: 1, primary: 'us-east-1' },
  },
  {
    name: 'parameter-deleted-as-the-old-primary-returns',
    about:
      'The new parameter is deleted while the old Region recovers with a stale view: the new primary publishes itself.',
    play: async (stage) => {
      stage.elasticache.delays.viewConvergence = minute;
      await loseAgain(stage);
      await stage.people.putParameter(stage.preferred, '/failover/sessions/endpoint', undefined);
      stage.network.heal(stage.primary);
      await stage.advance(minute);
      await untilPublished(stage, stage.preferred, minute);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'plain-run-in-a-region-that-was-replaced',
    about:
      'The failed Region has recovered but cannot reach the new primary: a plain run there is held, and identifies the new primary.',
    play: async (stage) => {
      stage.network.route53('up');
      await loseAgain(stage);
      stage.network.heal(stage.primary);
      stage.network.cut(stage.primary, stage.preferred);
      await stage.people.start(stage.primary, {});
      await untilPaged(stage, 'us-east-1 may no longer be the primary: us-west-2 has published itself', 5 * minute);
      await stage.advance(2 * minute);
      if (!stage.see.record()?.includes('usw2')) throw new Error('the DNS record leads to the old primary');
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['RolesUnclear'] },
  },
  {
    name: 'old-primary-back-while-the-new-one-is-lost',
    about:
      'The new primary also goes down, and only the old one recovers: a plain run there is held, and identifies the new primary.',
    play: async (stage) => {
      stage.network.route53('up');
      await loseAgain(stage);
      stage.network.blackout(stage.preferred);
      await stage.advance(5 * minute);
      stage.network.heal(stage.primary);
      await stage.advance(2 * minute);
      await stage.people.start(stage.primary, {});
      await untilPaged(stage, 'us-east-1 may no longer be the primary: us-west-2 has published itself', 5 * minute);
      await stage.advance(5 * second);
      if (stage.see.published(stage.primary)?.epoch.counter !== 1)
        throw new Error('a plain run published the old primary');
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['RolesUnclear'] },
  },
];

/** Repeats a promotion until ElastiCache accepts it, because ElastiCache rejects one while another is in progress. */
const promoteOnceAccepted = async (stage: Stage, region: string): Promise<void> => {
  const isRefused = await stage.people.promote(region).then(
    () => false,
    () => true,
  );
  if (!isRefused) return;
  await stage.advance(5 * second);
  await promoteOnceAccepted(stage, region);
};
