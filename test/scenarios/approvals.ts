import type { Scenario, Stage } from '../stage/stage.ts';
import { attempt, losePrimary, minute, staysFor, untilApprovalRequested, untilPublished } from './moves.ts';

const policy = { automation: 'approve' } as const;

const failAndAwaitRequest = async (stage: Stage): Promise<void> => {
  losePrimary(stage);
  await untilApprovalRequested(stage);
};

/**
 * Approval is requested for a failed Region. The Region then recovers and serves its clients for ten minutes without
 * replicating.
 */
const recoverDuringRequest = async (stage: Stage): Promise<void> => {
  const { network, primary, preferred } = stage;
  await failAndAwaitRequest(stage);
  network.heal(primary);
  network.cut(primary, preferred, 'replication');
  await stage.advance(10 * minute);
};

/** All guards that block the failover of a healthy primary. */
const everything = ['DataStillArriving', 'TooFewConfirmations', 'NotPersistent', 'DataUnknown', 'LossAboveLimit'];

/** Approval requests that are approved, declined, ignored or answered twice. */
export const approvals: readonly Scenario[] = [
  {
    name: 'approval-declined',
    about: 'An operator declines: nothing is promoted, and approval is not requested again immediately.',
    policy,
    play: async (stage) => {
      await failAndAwaitRequest(stage);
      await stage.people.decline(stage.preferred, 'ann');
      await staysFor(stage, 6 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'approval-expired-and-asked-again',
    about: 'The first approval request expires unanswered: approval is requested again, and that response is accepted.',
    policy,
    play: async (stage) => {
      await failAndAwaitRequest(stage);
      await staysFor(stage, 17 * minute);
      await untilApprovalRequested(stage);
      await stage.people.approve(stage.preferred, 'ann');
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'approval-late',
    about:
      'An operator approves after the request has expired and the outage has ended: the response is rejected, and nothing is promoted.',
    policy: { automation: 'approve', approval: 120 },
    play: async (stage) => {
      await failAndAwaitRequest(stage);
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
      'Without a network path or a client alarm, an operator approves a small loss after the Region has resumed serving clients: nothing is promoted.',
    shape: 'default',
    profile: 'economy',
    policy,
    play: async (stage) => {
      await recoverDuringRequest(stage);
      await stage.people.approve(stage.preferred, 'ann');
      await staysFor(stage, 2 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'approval-after-the-region-served-and-was-lost-again',
    about:
      'The Region recovers during an approval request and then fails again: approval is requested again, and the minutes in between count as loss.',
    shape: 'default',
    profile: 'economy',
    policy,
    play: async (stage) => {
      await recoverDuringRequest(stage);
      losePrimary(stage);
      await untilApprovalRequested(stage);
      const loss = stage.see.incident(stage.preferred).approval?.asked.lossBoundMs ?? 0;
      if (loss !== 'unknown' && loss < 10 * minute) throw new Error(`people are asked about a loss of ${loss} ms`);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'approval-given-twice',
    about: 'Two operators respond to the same request: only one response counts.',
    policy,
    play: async (stage) => {
      await failAndAwaitRequest(stage);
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
    about: 'A higher epoch is published elsewhere before an operator approves: the approval is no longer valid.',
    shape: 'three',
    policy,
    play: async (stage) => {
      await failAndAwaitRequest(stage);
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
      'An operator approves a minute after the primary has recovered: the evidence is checked again, and nothing is promoted.',
    policy,
    play: async (stage) => {
      await failAndAwaitRequest(stage);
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
      'An operator overrides all guards to move a healthy primary, and another one approves up to ten minutes later: it is moved once.',
    play: async (stage) => {
      await stage.people.start(stage.preferred, { override: everything, requestedBy: 'ann', reason: 'maintenance' });
      await untilApprovalRequested(stage);
      await stage.advance(10 * stage.random() * minute);
      await stage.people.approve(stage.preferred, 'bob');
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'first-person-approves-themself',
    about:
      'The operator who started an override that may lose data also approves it: a second person is required, so nothing is promoted.',
    play: async (stage) => {
      await stage.people.start(stage.preferred, { override: everything, requestedBy: 'ann', reason: 'maintenance' });
      await untilApprovalRequested(stage);
      await stage.people.approve(stage.preferred, 'ann');
      await staysFor(stage, 5 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'human-run-takes-over-one-that-waits',
    about:
      'Someone starts another run during an approval request: the new run takes over the claim, and the first request is void.',
    policy,
    play: async (stage) => {
      await failAndAwaitRequest(stage);
      await stage.people.start(stage.preferred, { requestedBy: 'ann' });
      await untilPublished(stage);
      await attempt(() => stage.people.approve(stage.preferred, 'bob'));
      await stage.advance(2 * minute);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
];
