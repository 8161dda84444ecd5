import type { Scenario, Stage } from '../stage/stage.ts';
import {
  kebab,
  loseAndBeReplaced,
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
  about: `${name} loses the permission ${sid} for eight minutes of a loss: nothing is promoted meanwhile, people are paged, and the secondary is promoted afterwards.`,
  play: async (stage) => {
    const giveBack = withdraw(stage, name, sid);
    await stage.advance(minute);
    losePrimary(stage);
    await staysFor(stage, 8 * minute);
    giveBack();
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
      'IAM denies the promotion in a loss, and the policy allows a separation: nobody is asked to separate, and the page says to promote by hand.',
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
      'UpdateDns may not change the record in a loss: the secondary is promoted and published, and people are paged.',
    play: async (stage) => {
      withdraw(stage, 'UpdateDns', 'ChangeRecordsInZone0');
      stage.network.route53('up');
      await loseAndBeReplaced(stage);
    },
    expect: { promotions: 1, primary: standby, pages: [`${denied}: route53:ChangeResourceRecordSets`] },
  },
  {
    name: 'publish-parameters-without-publish-endpoint',
    about:
      'PublishParameters and Reconcile may not write the parameter for eight minutes of a loss: the secondary is promoted, people are paged, and it is published once they may.',
    play: async (stage) => {
      const giveBack = ['PublishParameters', 'Reconcile'].map((name) =>
        stage.withdraw({ region: standby, function: name }, ({ actions }) =>
          actions.patterns.includes('ssm:PutParameter'),
        ),
      );
      losePrimary(stage);
      await stage.advance(8 * minute);
      for (const give of giveBack) give();
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: standby, pages: ['PublicationFailed'] },
  },
  {
    name: 'ask-for-help-without-page-people',
    about:
      'The promotion is denied, and AskForHelp may not page: an alarm on failed runs pages people, and nothing is promoted.',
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
    about: 'Reconcile may not use its journal, and all is well: it fails in every pass, and an alarm pages people.',
    play: async (stage) => {
      stage.withdraw({ region: standby, function: 'Reconcile' }, ({ actions }) =>
        actions.patterns.some((action) => action.startsWith('dynamodb:')),
      );
      await staysFor(stage, 6 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['failover-reconcile-failing'] },
  },
];
