import type { Datastore } from '../../contract/config.ts';
import type { Region } from '../../contract/region.ts';
import type { Assessed } from '../watch.ts';
import { clientsLine } from './clients-line.ts';
import { evidenceLines } from './evidence-lines.ts';
import { deferToPreferred } from './failover-cautions.ts';
import { promotionCommand } from './help-page.ts';
import { type Page, timeOf } from './page.ts';

interface Facts extends Assessed {
  readonly datastore: string;
  readonly region: Region;
  readonly failure: { readonly since: string; readonly reason: string; readonly detail: string };
  readonly settings: Datastore;
}

/**
 * `Reconcile` keeps failing, so this Region promotes and publishes nothing, and nothing shows that clients are served.
 */
export const blindPage = (facts: Facts): Page => {
  const { datastore, region, situation, evidence, failure, settings } = facts;
  const isSecondary = evidence.roles.here === 'SECONDARY';
  return {
    kind: 'failed',
    datastore,
    region,
    headline: 'nothing here can fail over',
    clients: clientsLine(situation.service),
    todo: isSecondary
      ? `${byHand(facts)} ${region} does not act by itself until the failure below is over.`
      : `Look at the cluster in ${region}, and at the failure below: until it is over nothing is published from here.`,
    facts: [
      `Reconcile has failed since ${timeOf(Date.parse(failure.since))}: ${failure.reason}: ${failure.detail}`,
      '',
      // Neither the witness nor the client alarms were asked, and what `Probe` remembers cannot be read.
      ...evidenceLines({ ...evidence, confirmations: [] }),
    ],
    commands: isSecondary
      ? [
          {
            why: `To promote ${region} by hand, once you know that the primary is lost`,
            command: promotionCommand(settings, region),
          },
        ]
      : [],
    about: ['reconcile-failing', 'Break glass'],
  };
};

/** The advice of a secondary that cannot act. It may not even know whether the primary is lost. */
const byHand = ({ evidence, situation: { name, service } }: Assessed): string => {
  if (service.state === 'unknown')
    return 'Find out first whether clients can write, and fail over by hand only if the primary is lost.';
  if (name === 'unpublished')
    return `Lead clients to ${evidence.roles.primary} by hand if they cannot wait: it has taken over.`;
  return deferToPreferred(evidence) ?? 'Fail over by hand if clients cannot wait.';
};
