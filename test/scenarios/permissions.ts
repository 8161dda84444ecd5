import type { Scenario, Stage } from '../stage/stage.ts';
import {
  failOverPrimary,
  kebab,
  losePrimary,
  minute,
  staysFor,
  untilPaged,
  untilPublished,
  untilPublishedWithApproval,
} from './moves.ts';

const standby = 'us-west-2';

/** Removes a statement from a function's policy. The returned function restores it. */
const withdraw = (stage: Stage, name: string, sid: string): (() => void) =>
  stage.withdraw({ region: standby, function: name }, (statement) => statement.sid === sid);

/** A function loses a permission without which nothing can be promoted. */
const indispensable = (name: string, sid: string, page: string): Scenario => ({
  name: `${kebab(name)}-without-${kebab(sid)}`,
  about: `${name} lacks the ${sid} permission for eight minutes of an outage: a page is sent, and the secondary is promoted only afterwards.`,
  play: async (stage) => {
    const restorePermission = withdraw(stage, name, sid);
    await stage.advance(minute);
    losePrimary(stage);
    await staysFor(stage, 8 * minute);
    restorePermission();
    await untilPublishedWithApproval(stage);
  },
  expect: { promotions: 1, primary: standby, pages: [page] },
});

const denied = 'is not authorized to perform';

/** Functions of the Region that takes over lose a permission. */
export const permissions: readonly Scenario[] = [
  indispensable('Probe', 'TouchCaches', 'failover-sessions-probe-ran'),
  indispensable('OpenIncident', 'ChangeJournal', `${denied}: dynamodb:UpdateItem`),
  indispensable('PromoteRegion', 'PromoteThisRegion', `${denied}: elasticache:FailoverGlobalReplicationGroup`),
  {
    name: 'promotion-denied-is-promoted-by-hand',
    about:
      'IAM denies the promotion during an outage, and the policy allows separation: a separation is not proposed, and the page advises promoting manually.',
    policy: { separation: 'approve' },
    play: async (stage) => {
      withdraw(stage, 'PromoteRegion', 'PromoteThisRegion');
      losePrimary(stage);
      await untilPaged(stage, 'Promote us-west-2 manually');
      if (stage.see.pages().some(({ detail }) => String(detail?.message).includes('disassociate')))
        throw new Error('a page names the separation');
      await stage.people.promote(standby);
      await untilPublished(stage);
    },
    expect: { primary: standby },
  },
  {
    name: 'update-dns-without-change-record',
    about:
      'UpdateDns is not allowed to change the DNS record during an outage: the secondary is promoted and published, and a page is sent.',
    play: async (stage) => {
      withdraw(stage, 'UpdateDns', 'ChangeRecordsInZone0');
      stage.network.route53('up');
      await failOverPrimary(stage);
    },
    expect: { promotions: 1, primary: standby, pages: [`${denied}: route53:ChangeResourceRecordSets`] },
  },
  {
    name: 'publish-parameters-without-publish-endpoint',
    about:
      'PublishParameters and Reconcile are not allowed to write the parameter for eight minutes of an outage: the secondary is promoted, a page is sent, and it is published once they have permission.',
    play: async (stage) => {
      const restorePermission = ['PublishParameters', 'Reconcile'].map((name) =>
        stage.withdraw({ region: standby, function: name }, ({ actions }) =>
          actions.patterns.includes('ssm:PutParameter'),
        ),
      );
      losePrimary(stage);
      await stage.advance(8 * minute);
      for (const give of restorePermission) give();
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: standby, pages: ['PublicationFailed'] },
  },
  {
    name: 'ask-for-help-without-page-people',
    about:
      'The promotion is denied, and AskForHelp is not allowed to page: the alarm for failed runs pages instead, and nothing is promoted.',
    play: async (stage) => {
      withdraw(stage, 'PromoteRegion', 'PromoteThisRegion');
      withdraw(stage, 'AskForHelp', 'PagePeople');
      losePrimary(stage);
      await staysFor(stage, 6 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['failover-executions-failed'] },
  },
  {
    name: 'reconcile-without-its-journal',
    about:
      'Reconcile is denied access to its journal while everything is healthy: every pass fails, and an alarm pages.',
    play: async (stage) => {
      stage.withdraw({ region: standby, function: 'Reconcile' }, ({ actions }) =>
        actions.patterns.some((action) => action.startsWith('dynamodb:')),
      );
      await staysFor(stage, 6 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['failover-reconcile-failing'] },
  },
];
