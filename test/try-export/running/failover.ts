import assert from 'node:assert/strict';
import { SFN } from '@aws-sdk/client-sfn';
import { defineConfig } from '../../../functions/contract/define-config.ts';
import { toText } from '../../../sandbox/aws/protocols/wire.ts';
import type { Call } from '../emulated-aws.ts';
import type { Account } from './account.ts';
import { access, away, deploy, dnsFor, home, network } from './deploy.ts';
import { expectEnforcement } from './enforcement.ts';
import { withEvidence } from './evidence.ts';
import { type Execution, listExecutions } from './executions.ts';
import { expectPage, expectWritesIn, until } from './expectations.ts';
import { assumeNewRole } from './roles.ts';

export const oneDatastore = defineConfig({
  account: '111122223333',
  regions: [home, away],
  witness: 'eu-west-1',
  pageTo: ['on-call@example.com'],
  datastores: {
    sessions: {
      globalReplicationGroupId: 'ldgnf-sessions',
      replicationGroups: { [home]: 'sessions-use1', [away]: 'sessions-usw2' },
      access,
      network,
      dns: dnsFor('sessions'),
      preference: [away, home],
      policy: { automation: 'approve', persistence: 20, poll: 1 },
      gameDays: { home },
      profile: 'fast',
      announcePrimary: true,
    },
  },
});

const awaitExecution = (
  { aws }: Account,
  { region, matches }: { region: string; matches: (run: Execution) => boolean },
) => until(`an execution in ${region}`, async () => (await listExecutions(aws, region)).find(matches));

const expectOutcome = async (account: Account, { arn, outcome }: { arn: string; outcome: string }): Promise<void> => {
  const [, , , region = ''] = arn.split(':');
  const { status, output } = await awaitExecution(account, {
    region,
    matches: (run) => run.arn === arn && run.status !== 'RUNNING',
  });
  assert.deepEqual([status, output.outcome], ['SUCCEEDED', outcome]);
};

/** `Reconcile` and `Probe` can start a run too, and would be quicker than the alarm. */
const isOtherTrigger = ({ action, body }: Call): boolean =>
  action === 'StartExecution' && JSON.parse(JSON.parse(toText(body)).input).requestedBy !== 'alarm';

export const threeUses = withEvidence({
  'gdf deploy creates the stacks, and its checks pass': deploy,
  'clients find the primary through the parameter and the DNS record': (account) => expectWritesIn(account, home),

  'an operator runs a game day, which passes, and so does gdf ready': async (account) => {
    const { env: role } = await assumeNewRole(account, ['Operator', 'Reader']);
    const result = JSON.parse(await account.gdf('game-day --soak 0 --yes --json', { role }));
    assert.equal(result.verdict, 'passed');
    await account.gdf('ready', { role });
    await expectWritesIn(account, home);
  },

  'the primary Region fails, and the alarm starts a run that asks for approval': async (account) => {
    account.traffic.drops = isOtherTrigger;
    account.caches.network.blackout(home);
    await expectPage(account, /^APPROVE\?/);
    account.traffic.drops = () => false;
  },
  'an approver approves, and the run promotes the secondary and pages': async (account) => {
    const matches = ({ states }: Execution) => states.includes('RequestApproval');
    const { arn, input } = await awaitExecution(account, { region: away, matches });
    assert.equal(input.requestedBy, 'alarm');
    const { env: role } = await assumeNewRole(account, ['Approver', 'Reader']);
    await account.gdf('approve --yes --by on-call --timeout 3', { role });
    await expectOutcome(account, { arn, outcome: 'lossy' });
    await expectPage(account, /^FAILED OVER/);
  },
  'clients write again, in the other Region': (account) => expectWritesIn(account, away),

  'the Region recovers, and a role with only the operator policy starts a switchover back': async (account) => {
    account.caches.network.heal(home);
    await until('gdf to allow the switchover', () =>
      account.gdf(`switchover --region ${home} --dry-run`).catch(() => undefined),
    );
    const { credentials } = await assumeNewRole(account, ['Operator']);
    const { executionArn } = await new SFN({ region: home, endpoint: account.endpoint, credentials }).startExecution({
      stateMachineArn: `arn:aws:states:${home}:${account.config.account}:stateMachine:failover`,
      input: '{"datastore": "sessions", "mode": "switchover"}',
    });
    await expectOutcome(account, { arn: `${executionArn}`, outcome: 'lossless' });
    await expectWritesIn(account, home);
  },
  'IAM denied nothing, and checks each kind of call': expectEnforcement,
});
