import type { Scenario, Stage } from '../stage/stage.ts';
import { attempt, losePrimary, minute, staysFor, untilAsked, untilPublished } from './moves.ts';

const policy = { automation: 'approve' } as const;

const loseAndBeAsked = async (stage: Stage): Promise<void> => {
  losePrimary(stage);
  await untilAsked(stage);
};

/** People are asked about a lost Region. It returns and serves its clients for ten minutes, and replicates nothing. */
const returnWhileAsked = async (stage: Stage): Promise<void> => {
  const { network, primary, preferred } = stage;
  await loseAndBeAsked(stage);
  network.heal(primary);
  network.cut(primary, preferred, 'replication');
  await stage.advance(10 * minute);
};

/** All guards that hold the move of a healthy primary. */
const everything = ['DataStillArriving', 'TooFewConfirmations', 'NotPersistent', 'DataUnknown', 'LossAboveLimit'];

/** Requests for approval that people answer, decline, ignore or answer twice. */
export const approvals: readonly Scenario[] = [
  {
    name: 'approval-declined',
    about: 'People decline: nothing is promoted, and they are not asked again at once.',
    policy,
    play: async (stage) => {
      await loseAndBeAsked(stage);
      await stage.people.decline(stage.preferred, 'ann');
      await staysFor(stage, 6 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'approval-expired-and-asked-again',
    about: 'Nobody answers the first request: it expires, people are asked again, and that answer counts.',
    policy,
    play: async (stage) => {
      await loseAndBeAsked(stage);
      await staysFor(stage, 17 * minute);
      await untilAsked(stage);
      await stage.people.approve(stage.preferred, 'ann');
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'approval-late',
    about:
      'People approve after the request has expired and the outage has ended: the answer is refused, and nothing is promoted.',
    policy: { automation: 'approve', approval: 120 },
    play: async (stage) => {
      await loseAndBeAsked(stage);
      await stage.advance(minute);
      stage.network.heal(stage.primary);
      await stage.advance(3 * minute);
      await attempt(() => stage.people.approve(stage.preferred, 'ann'));
      await staysFor(stage, 3 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'approval-after-the-region-served-again',
    about:
      'Without a path or a client alarm, people approve a small loss after the Region has served clients again: nothing is promoted.',
    shape: 'default',
    profile: 'economy',
    policy,
    play: async (stage) => {
      await returnWhileAsked(stage);
      await stage.people.approve(stage.preferred, 'ann');
      await staysFor(stage, 2 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'approval-after-the-region-served-and-was-lost-again',
    about: 'The same, but the Region is lost again: people are asked anew, and the minutes in between count as loss.',
    shape: 'default',
    profile: 'economy',
    policy,
    play: async (stage) => {
      await returnWhileAsked(stage);
      losePrimary(stage);
      await untilAsked(stage);
      const loss = stage.see.incident(stage.preferred).approval?.asked.lossBoundMs ?? 0;
      if (loss !== 'unknown' && loss < 10 * minute) throw new Error(`people are asked about a loss of ${loss} ms`);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'approval-given-twice',
    about: 'Two people answer the same request: it counts once.',
    policy,
    play: async (stage) => {
      await loseAndBeAsked(stage);
      await stage.people.approve(stage.preferred, 'ann');
      await attempt(() => stage.people.approve(stage.preferred, 'bob'));
      await untilPublished(stage);
      await attempt(() => stage.people.approve(stage.preferred, 'bob'));
      await stage.advance(2 * minute);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'approval-for-an-epoch-that-was-taken',
    about: 'A higher epoch is published elsewhere before people approve: the answer no longer counts.',
    shape: 'three',
    policy,
    play: async (stage) => {
      await loseAndBeAsked(stage);
      const record = stage.see.published('eu-central-1');
      const taken = JSON.stringify({ ...record, epoch: { counter: 7, region: stage.primary } });
      await stage.people.putParameter('eu-central-1', '/failover/sessions/endpoint', taken);
      await stage.people.approve(stage.preferred, 'ann');
      await staysFor(stage, 2 * minute);
      await stage.people.putParameter('eu-central-1', '/failover/sessions/endpoint', JSON.stringify(record));
      stage.network.heal(stage.primary);
      await staysFor(stage, 2 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'approval-after-the-primary-is-back',
    about:
      'People approve when the primary has been back for a minute: the evidence is read again, and nothing is promoted.',
    policy,
    play: async (stage) => {
      await loseAndBeAsked(stage);
      stage.network.heal(stage.primary);
      await stage.advance(minute);
      await attempt(() => stage.people.approve(stage.preferred, 'ann'));
      await staysFor(stage, 5 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'second-person-approves',
    about:
      'A person overrides all guards to move a healthy primary, and another one approves up to ten minutes later: it is moved once.',
    play: async (stage) => {
      await stage.people.start(stage.preferred, { override: everything, requestedBy: 'ann', reason: 'maintenance' });
      await untilAsked(stage);
      await stage.advance(10 * stage.random() * minute);
      await stage.people.approve(stage.preferred, 'bob');
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'first-person-approves-themself',
    about:
      'The person who started an override that may lose data approves it too: a second person is needed, so nothing is promoted.',
    play: async (stage) => {
      await stage.people.start(stage.preferred, { override: everything, requestedBy: 'ann', reason: 'maintenance' });
      await untilAsked(stage);
      await stage.people.approve(stage.preferred, 'ann');
      await staysFor(stage, 5 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'human-run-takes-over-one-that-waits',
    about:
      'While people are asked, somebody starts another run: it takes over the claim, and the first request is void.',
    policy,
    play: async (stage) => {
      await loseAndBeAsked(stage);
      await stage.people.start(stage.preferred, { requestedBy: 'ann' });
      await untilPublished(stage);
      await attempt(() => stage.people.approve(stage.preferred, 'bob'));
      await stage.advance(2 * minute);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
];
