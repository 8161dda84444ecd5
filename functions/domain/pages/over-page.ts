import type { Region } from '../../contract/region.ts';
import { durationOf } from '../duration.ts';
import type { Availability } from '../service.ts';
import { clientsLine } from './clients-line.ts';
import type { OutageFacts } from './outage-page.ts';
import { type Page, timeOf } from './page.ts';
import { rebuilding } from './runbook-section.ts';
import { rebuildLines } from './separation-lines.ts';

/**
 * Clients are served again, and no run has reported why. `moved`: the Region that was published as the primary during
 * the outage.
 */
export const overPage = (
  facts: OutageFacts & {
    readonly service: Availability;
    readonly until: string;
    /** A difference that people were told of, and that the end of the outage does not resolve. */
    readonly remains?: string | undefined;
    readonly moved?: { readonly to: Region; readonly at: string } | undefined;
    /** The cache lost its keys in the outage. Nodes that are replaced come back empty. */
    readonly isEmptied?: boolean;
  },
): Page => {
  const { datastore, region, outage, service, until, remains, moved, isEmptied = false } = facts;
  // Another difference may hide the reminder of a separation, so this page has the steps itself.
  const isSeparated = remains === 'Separated';
  return {
    kind: 'over',
    datastore,
    region,
    outage,
    clients: clientsLine(service),
    todo: `${isEmptied ? 'Fill the cache again: it came back empty. ' : ''}${whatRemains(remains, isEmptied)} Ignore any open request for approval.`,
    facts: [
      `As ${region} sees it, clients have been served since ${timeOf(Date.parse(until))}, ${durationOf(Date.parse(until) - Date.parse(outage))} after it first saw the outage.`,
      ...(moved
        ? [
            `${moved.to} is published as the primary. The last failover, or promotion by hand, was at ${timeOf(Date.parse(moved.at))}: the last writes before it may be lost.`,
          ]
        : []),
      ...(isSeparated ? rebuildLines({ datastore, region: 'the separated Region' }) : []),
    ],
    about: ['After it is over', ...(isSeparated ? [rebuilding] : [])],
  };
};

const whatRemains = (difference: string | undefined, isEmptied: boolean): string => {
  if (difference === undefined) return isEmptied ? 'The outage is over.' : 'Nothing to do: it is over.';
  return difference === 'Separated'
    ? 'The outage is over. Now rebuild the Global Datastore, and keep writers away from the old primary until then.'
    : `The outage is over, but ${difference} remains: do what its page says.`;
};

/** The Region of the old primary follows the new primary. Only that Region can tell whether its cache works again. */
export const followsPage = (
  facts: Omit<OutageFacts, 'outage'> & {
    /** Undefined if that Region was replaced in an earlier outage than the noted one. */
    readonly outage: string | undefined;
    readonly service: Availability;
    readonly old: Region;
  },
): Page => {
  const { datastore, region, outage, service, old } = facts;
  return {
    kind: 'failedOver',
    datastore,
    region,
    outage,
    headline: `${old} follows`,
    clients: clientsLine(service),
    todo: `Nothing to do: ElastiCache shows ${old} as a secondary, and its clients are led to ${region}. If its cache is still down or gets no data, ${old} pages that itself.`,
    facts: [
      `What only ${old} had acknowledged is lost. Failing back is your decision, and never automatic.`,
      `If all of ${old} was away, its alarm probe-ran may page once, even after this page. That alarm ends by itself.`,
    ],
    about: ['After it is over'],
  };
};
