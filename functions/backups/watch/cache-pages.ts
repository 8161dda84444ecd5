import { advice, stating } from '../../contract/advice.ts';
import type { Group } from '../../contract/availability.ts';
import { type Cluster, clustersOf, spareIn } from '../../contract/backup-clusters.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { PageRequest } from '../../contract/message.ts';
import { names } from '../../contract/names.ts';
import type { Availability } from '../../health/availability.ts';
import type { Trouble } from '../../paging/incidents.ts';
import { namesPath } from '../../paging/lead/reach.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import type { Page } from '../../paging/pages/page.ts';
import { ended } from '../../shared/sentence.ts';
import { existingRequest, mayStop } from '../advice/requests.ts';
import { type CacheHere, clusterIn } from '../catalog.ts';
import { refugeOf, settingsToAdd } from '../checks/refuge.ts';
import type { Doubted } from '../parameter/trust.ts';
import { doubtOf } from '../parameter/trust.ts';
import { type Counted, holdsFarLess, keysLine } from '../restore/compare-clusters.ts';
import type { Recalled } from './observation.ts';

export interface Left extends CacheHere {
  /** This Region's cluster, and the one that clients use now. */
  readonly left: Counted;
  readonly used: Counted;
  /**
   * The active cluster was created without data. That may have been long ago, so it does not prove that `left` is
   * obsolete.
   */
  readonly isEmptied?: boolean;
  /** The time of the cutover, if this Region learned of it late. Whoever made it may no longer be around. */
  readonly missedAt?: string | undefined;
  /** The open incidents of the outage that the cutover ends. */
  readonly open: readonly Trouble[];
}

/** The page for clients that have moved from this Region's cluster to another Region's. */
export const cacheFollowsPage = ({
  name,
  cache,
  here,
  left,
  used,
  used: { region: published },
  isEmptied,
  missedAt,
  open,
}: Left): Page => ({
  kind: 'over',
  datastore: name,
  region: here,
  headline: `clients use ${published}`,
  about: ['Lead clients home after a restore'],
  clients: { state: 'unchecked' },
  summary: `The parameter in ${here} now also points to ${published}. Existing connections still go to ${here}.`,
  move: { stage: 'done', from: here, to: published },
  todo: holdsFarLess(used, left)
    ? `${isEmptied ? `Delete ${left.id} only if its keys are no longer needed` : `Do not delete ${left.id} yet`}: it holds far more keys than the cluster that clients use.`
    : `Decide what to do with ${left.id} in ${here}.`,
  facts: [
    keysLine(left),
    keysLine(used),
    ...(isEmptied ? [`${used.id} was created without data.`] : []),
    `Keys are not copied from ${left.id} to ${used.id}. Before you delete ${left.id}, check that the SetTypeCmds metric is zero on each of its primary nodes.`,
    ...nextRestoreLines({ name, cache, here, left, used }),
  ],
  // Do not suggest a cutover that a run would block.
  requests:
    isEmptied || left.count.outcome !== 'answered' || holdsFarLess(left, used)
      ? []
      : [
          {
            ...existingRequest(
              { name, cache },
              left,
              `To move clients back to ${left.id} and lose their writes since the cutover, if its data is intact ${mayStop}`,
            ),
            condition: 'if',
          },
        ],
  details: cache.restore[here]
    ? [
        advice`To see how to move clients back with the data from ${used.id}, run: ${gdfCommand('restore', name, { region: here, fresh: true, dryRun: true })}`,
      ]
    : [],
  // Applications in this Region may now be unable to write, and no check would detect that.
  ...(missedAt && !namesPath(cache, { from: here, to: published }) && { wakes: true, occasion: missedAt }),
  ends: [...new Set<Trouble>(['ALARM', ...open])],
});

const nextRestoreLines = ({ name, cache, here, left, used }: Omit<Left, 'open'>): readonly string[] => {
  if (spareIn(cache, here) !== undefined) return [];
  return cache.restore[here]
    ? [`If ${used.region} is lost, no backup can be restored in this Region while ${left.id} exists.`]
    : [
        `If ${used.region} is lost, no Region can restore the cache. To fix this, ${settingsToAdd(name, cache)}. Then delete ${left.id}.`,
      ];
};

/** The page for a parameter that points to a different cluster in this Region, although no run has reported it. */
export const unreportedMovePage = (
  { name, here }: CacheHere,
  { left, used, endpoint }: { readonly left: Cluster; readonly used: Cluster; readonly endpoint: string },
): Page => ({
  kind: 'ledTo',
  datastore: name,
  region: here,
  headline: 'not reported by any run',
  about: ['Restore a cache'],
  clients: { state: 'unchecked' },
  summary: `The parameter now points to ${used.id} in ${here}.`,
  move: { stage: 'done', from: left.region, to: here },
  todo: stating(
    'RestartClients',
    `Restart any clients with long-lived connections, because they may still be writing to ${left.id} in ${left.region}.`,
  ),
  facts: [
    `The parameter points to ${endpoint}. Either a restore ended early, or someone published it manually.`,
    stating('AllLost', `Clients get the data that is currently in ${used.id}. Keys are not copied from ${left.id}.`),
  ],
  requests: [{ why: 'To back up the new cluster', region: here, machine: names.backup, input: { cache: name } }],
});

interface Followed extends CacheHere {
  readonly record: string;
  /** The DNS record's previous host and its current one. */
  readonly from?: string | undefined;
  readonly endpoint: string;
}

/**
 * The page for a DNS record that `WatchCaches` has corrected for a cache that accepts writes. Either a restore could
 * not update it, or it was edited.
 */
export const recordFollowsPage = ({ name, here, record, from, endpoint }: Followed): Page => ({
  kind: 'over',
  datastore: name,
  region: here,
  headline: 'DNS record updated',
  about: ['Restore a cache'],
  clients: {
    state: 'served',
    detail: `a test write to ${here} succeeded`,
    groups: [{ kind: 'dns', name: record, state: 'following' }],
  },
  move: { stage: 'past', to: here },
  todo:
    from === undefined
      ? `If you pointed clients to the cluster manually, point them back to ${record}.`
      : stating(
          'RestartClients',
          `Restart any clients with long-lived connections through ${record}, because they may still be writing to ${from}.`,
        ),
  facts: [
    `${record} now points to ${endpoint}.`,
    ...(from === undefined
      ? []
      : [
          `It previously pointed to ${from}. Data that clients wrote there is not copied.`,
          'If the cache was not moved recently, check CloudTrail (ChangeResourceRecordSets) to see who edited the DNS record.',
          `If you pointed clients to the cluster manually, point them back to ${record}.`,
        ]),
  ],
  ends: ['DIFFERENCE/RecordNotChanged'],
});

/** `published` shows which Regions are not responding. */
type Seen = CacheHere & { readonly published?: Recalled['published'] | undefined };

/** A parameter that `WatchCaches` can neither confirm nor repair. */
export interface Unconfirmed extends Seen {
  readonly doubted: Doubted;
  /** The cluster that clients should use, according to the parameters that nothing contradicts. */
  readonly believed: Cluster | undefined;
  /** The result of a write through this Region's parameter, if it has one. */
  readonly availability: Pick<Availability, 'state'> | undefined;
}

const unconfirmedIn = (datastore: string, region: string): Omit<Page, 'clients' | 'todo' | 'facts'> => ({
  kind: 'difference',
  datastore,
  region,
  headline: 'Unconfirmed',
  about: ['Unconfirmed'],
  // The released dedup key for these pages does not include a problem name.
  opens: 'DIFFERENCE',
});

export const cacheUnconfirmedPage = ({
  name,
  cache,
  here,
  published,
  doubted,
  believed,
  availability,
}: Unconfirmed): Page => {
  const isWrong = doubted.verdict === 'refuted';
  const isForPeople = doubted.verdict !== 'unknown';
  const clusters = isWrong && believed !== undefined ? [believed] : clustersOf(cache);
  const group: Group = {
    kind: 'parameter',
    name: doubted.region,
    mayBeHighest: true,
    state: isWrong ? 'unserved' : 'unknown',
    why: `the parameter is ${isWrong ? 'wrong' : 'not confirmed'}`,
  };
  const isServedHere = availability?.state === 'served' && doubted.region !== here;
  return {
    ...unconfirmedIn(name, here),
    clients: { state: 'unchecked', groups: [group] },
    move: isForPeople && clusters.some(({ region }) => region !== cache.home) ? fromHome(cache) : undefined,
    todo: isForPeople
      ? 'Move all clients to the cluster that has the current data.'
      : `Find out why ${doubted.parameter.primaryRegion} does not confirm the parameter.`,
    facts: [
      `Not confirmed: ${doubtOf(doubted)}.`,
      ...(isServedHere ? [`A test write through the parameter in ${here} succeeded.`] : []),
      isForPeople
        ? `Check CloudTrail (PutParameter) to see who wrote ${names.endpointParameter(name)} in ${doubted.region}. Alternatively, the Regions may have different configurations.`
        : `${here} will copy the parameter once it is confirmed.`,
      `Until then, ${here} will not change its parameter or the DNS record. This page repeats hourly.`,
    ],
    requests: (isForPeople ? clusters : []).map((cluster) => moveOfAll({ name, cache, published }, cluster)),
  };
};

const fromHome = (cache: BackedUpCache): Page['move'] => ({ stage: 'offered', to: refugeOf(cache) });

const moveOfAll = ({ published, ...subject }: Omit<Seen, 'here'>, cluster: Cluster): PageRequest => {
  const isDark = published?.get(cluster.region)?.outcome === 'dark';
  const why = `To move all clients to ${cluster.id}, if it has the current data${isDark ? ', once its Region responds' : ''} ${mayStop}`;
  return { ...existingRequest(subject, cluster, why), purpose: 'PointClients', condition: isDark ? 'once' : 'if' };
};

/** The page for a Region that has lost its parameter and cannot determine which cluster clients use. */
export const cacheUnpublishedPage = ({ name, cache, here, published }: Seen, why: string): Page => ({
  ...unconfirmedIn(name, here),
  clients: {
    state: 'unchecked',
    groups: [{ kind: 'parameter', name: here, state: 'unserved', why: 'it does not contain an endpoint' }],
  },
  move: fromHome(cache),
  todo: 'Move all clients to the cluster that has the current data.',
  facts: [
    `${names.endpointParameter(name)} is missing or invalid in ${here}, and cannot be read in ${refugeOf(cache, here)}.`,
    `${here} will not publish ${clusterIn(cache, here)}, because clients may have left it: ${why}.`,
    'This page repeats hourly.',
  ],
  requests: clustersOf(cache).map((cluster) => moveOfAll({ name, cache, published }, cluster)),
});

/**
 * The page for a deployment that removed the spare that clients use. Publishing the first cluster would send them back
 * to stale data.
 */
export const spareRemovedPage = ({ name, here }: CacheHere, spare: string): Page => ({
  ...unconfirmedIn(name, here),
  clients: { state: 'unchecked' },
  summary: `The parameter points to ${spare}, which is no longer in the configuration.`,
  todo: `Set backups.${name}.restore.${here}.spare back to '${spare}' and deploy to both Regions.`,
  facts: [
    `Until then, ${spare} will not be backed up, and you will not be paged if it goes down.`,
    `${here} will leave the parameter and the DNS record unchanged. This page repeats hourly.`,
  ],
});

/**
 * The page that is sent when the DNS record shows that the other Region has taken over the clients, but its parameter
 * cannot be read.
 */
export const cacheReplacedPage = (
  { name, cache, here, own }: CacheHere & { readonly own: Cluster },
  why: string,
): Page => {
  const there = refugeOf(cache, here);
  return {
    ...unconfirmedIn(name, here),
    clients: {
      state: 'unchecked',
      groups: [
        {
          kind: 'parameter',
          name: here,
          mayBeHighest: true,
          state: 'unknown',
          why: `${there} appears to have taken over`,
        },
      ],
    },
    todo: stating('StrayWrites', `Keep writers away from ${own.id}. Its keys are not copied to ${there}.`),
    facts: [
      `The DNS record was left unchanged: ${ended(why)}`,
      `${here} will copy the parameter from ${there} once it can read it. This page repeats hourly.`,
      advice`To see both Regions, run: ${gdfCommand('status', name)}`,
    ],
  };
};
