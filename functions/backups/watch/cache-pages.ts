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
  /** The cluster in use was created without data. That may be long ago, so it does not show that `left` is obsolete. */
  readonly isEmptied?: boolean;
  /** The time of the move, if this Region learns of it late. Whoever made it may have gone. */
  readonly missedAt?: string | undefined;
  /** The incidents of the outage that the move ends. */
  readonly open: readonly Trouble[];
}

/** Clients have moved from this Region's cluster to the one of another Region. */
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
  summary: `The parameter in ${here} now points to ${published} too. Old connections still go to ${here}.`,
  move: { stage: 'done', from: here, to: published },
  todo: holdsFarLess(used, left)
    ? `${isEmptied ? `Delete ${left.id} only if nobody needs its keys` : `Do not delete ${left.id} yet`}: it holds far more keys than the cluster that clients use.`
    : `Decide what to do with ${left.id} in ${here}.`,
  facts: [
    keysLine(left),
    keysLine(used),
    ...(isEmptied ? [`${used.id} was created without data.`] : []),
    `Nothing copies keys from ${left.id} to ${used.id}. Before you delete ${left.id}, check that the metric SetTypeCmds is zero on each of its primary nodes.`,
    ...nextRestoreLines({ name, cache, here, left, used }),
  ],
  // A run would hold such a move.
  requests:
    isEmptied || left.count.outcome !== 'answered' || holdsFarLess(left, used)
      ? []
      : [
          {
            ...existingRequest(
              { name, cache },
              left,
              `To move clients back to ${left.id} without what they have written since, if its data is not damaged ${mayStop}`,
            ),
            condition: 'if',
          },
        ],
  details: cache.restore[here]
    ? [
        advice`To see how clients can return with the data of ${used.id}, run: ${gdfCommand('restore', name, { region: here, fresh: true, dryRun: true })}`,
      ]
    : [],
  // From now on, applications here may be unable to write, and no check would see that.
  ...(missedAt && !namesPath(cache, { from: here, to: published }) && { wakes: true, occasion: missedAt }),
  ends: [...new Set<Trouble>(['ALARM', ...open])],
});

const nextRestoreLines = ({ name, cache, here, left, used }: Omit<Left, 'open'>): readonly string[] => {
  if (spareIn(cache, here) !== undefined) return [];
  return cache.restore[here]
    ? [`If ${used.region} is lost, no backup can be restored here while ${left.id} exists.`]
    : [
        `If ${used.region} is lost, no Region can restore the cache. To change that, ${settingsToAdd(name, cache)}. Then delete ${left.id}.`,
      ];
};

/** The parameter names another cluster of this Region, and no run has reported that. */
export const unreportedMovePage = (
  { name, here }: CacheHere,
  { left, used, endpoint }: { readonly left: Cluster; readonly used: Cluster; readonly endpoint: string },
): Page => ({
  kind: 'ledTo',
  datastore: name,
  region: here,
  headline: 'no run has reported it',
  about: ['Restore a cache'],
  clients: { state: 'unchecked' },
  summary: `The parameter now points to ${used.id} in ${here}.`,
  move: { stage: 'done', from: left.region, to: here },
  todo: stating(
    'RestartClients',
    `Restart the clients that keep their connections: they may still write to ${left.id} in ${left.region}.`,
  ),
  facts: [
    `The parameter points to ${endpoint}. A restore has ended early, or somebody has published that by hand.`,
    stating('AllLost', `Clients get the data that ${used.id} holds. Nothing copies the keys of ${left.id}.`),
  ],
  requests: [{ why: 'To back up the new cluster', region: here, machine: names.backup, input: { cache: name } }],
});

interface Followed extends CacheHere {
  readonly record: string;
  /** The host to which the record pointed, and the one to which it points now. */
  readonly from?: string | undefined;
  readonly endpoint: string;
}

/** `WatchCaches` has changed the DNS record of a cache that takes writes. A restore could not, or somebody edited it. */
export const recordFollowsPage = ({ name, here, record, from, endpoint }: Followed): Page => ({
  kind: 'over',
  datastore: name,
  region: here,
  headline: 'the DNS record follows',
  about: ['Restore a cache'],
  clients: {
    state: 'served',
    detail: `a test write to ${here} passed`,
    groups: [{ kind: 'dns', name: record, state: 'following' }],
  },
  move: { stage: 'past', to: here },
  todo:
    from === undefined
      ? `If you pointed clients to the cluster by hand, point them to ${record} again.`
      : stating(
          'RestartClients',
          `Restart the clients of ${record} that keep their connections: they may still write to ${from}.`,
        ),
  facts: [
    `${record} now points to ${endpoint}.`,
    ...(from === undefined
      ? []
      : [
          `It pointed to ${from}. Nothing copies what clients wrote there.`,
          'If nobody moved the cache lately, CloudTrail (ChangeResourceRecordSets) shows who edited the record.',
          `If you pointed clients to the cluster by hand, point them to ${record} again.`,
        ]),
  ],
  ends: ['DIFFERENCE/RecordNotChanged'],
});

/** `published` shows which Regions do not answer. */
type Seen = CacheHere & { readonly published?: Recalled['published'] | undefined };

/** A parameter that `WatchCaches` can neither confirm nor repair. */
export interface Unconfirmed extends Seen {
  readonly doubted: Doubted;
  /** The cluster that clients shall use, by the parameters that nothing contradicts. */
  readonly believed: Cluster | undefined;
  /** What became of a write through this Region's parameter, if there is one. */
  readonly availability: Pick<Availability, 'state'> | undefined;
}

const unconfirmedIn = (datastore: string, region: string): Omit<Page, 'clients' | 'todo' | 'facts'> => ({
  kind: 'difference',
  datastore,
  region,
  headline: 'Unconfirmed',
  about: ['Unconfirmed'],
  // The released key of these pages has no name.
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
      : `Find out why ${doubted.parameter.primaryRegion} does not confirm it.`,
    facts: [
      `Not confirmed: ${doubtOf(doubted)}.`,
      ...(isServedHere ? [`A test write through the parameter of ${here} passed.`] : []),
      isForPeople
        ? `CloudTrail (PutParameter) shows who wrote ${names.endpointParameter(name)} in ${doubted.region}. Or the Regions have different configurations.`
        : `When it is confirmed, ${here} copies it.`,
      `Until then, ${here} changes neither its parameter nor the DNS record. This page is repeated every hour.`,
    ],
    requests: (isForPeople ? clusters : []).map((cluster) => moveOfAll({ name, cache, published }, cluster)),
  };
};

const fromHome = (cache: BackedUpCache): Page['move'] => ({ stage: 'offered', to: refugeOf(cache) });

const moveOfAll = ({ published, ...subject }: Omit<Seen, 'here'>, cluster: Cluster): PageRequest => {
  const isDark = published?.get(cluster.region)?.outcome === 'dark';
  const why = `To move all clients to ${cluster.id}, if it has the current data${isDark ? ', once its Region answers' : ''} ${mayStop}`;
  return { ...existingRequest(subject, cluster, why), purpose: 'PointClients', condition: isDark ? 'once' : 'if' };
};

/** A Region has lost its parameter, and cannot tell which cluster clients use. */
export const cacheUnpublishedPage = ({ name, cache, here, published }: Seen, why: string): Page => ({
  ...unconfirmedIn(name, here),
  clients: {
    state: 'unchecked',
    groups: [{ kind: 'parameter', name: here, state: 'unserved', why: 'they get no endpoint' }],
  },
  move: fromHome(cache),
  todo: 'Move all clients to the cluster that has the current data.',
  facts: [
    `${names.endpointParameter(name)} is missing or invalid in ${here}, and none can be read in ${refugeOf(cache, here)}.`,
    `${here} does not publish ${clusterIn(cache, here)}, because clients may have left it: ${why}.`,
    'This page is repeated every hour.',
  ],
  requests: clustersOf(cache).map((cluster) => moveOfAll({ name, cache, published }, cluster)),
});

/** A deployment has removed the spare that clients use. To publish the first cluster would send them back to old data. */
export const spareRemovedPage = ({ name, here }: CacheHere, spare: string): Page => ({
  ...unconfirmedIn(name, here),
  clients: { state: 'unchecked' },
  summary: `The parameter points to ${spare}, which the configuration no longer has.`,
  todo: `Set backups.${name}.restore.${here}.spare to '${spare}' again, and deploy to both Regions.`,
  facts: [
    `Until then, ${spare} gets no backups, and its outage is not paged.`,
    `${here} leaves the parameter and the DNS record as they are. This page is repeated every hour.`,
  ],
});

/** The DNS record shows that the other Region has taken the clients, and its parameter cannot be read. */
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
          why: `${there} seems to have taken over`,
        },
      ],
    },
    todo: stating('StrayWrites', `Keep writers away from ${own.id}. Nothing copies its keys to ${there}.`),
    facts: [
      `The DNS record was left alone: ${ended(why)}`,
      `${here} copies the parameter of ${there} once it can read it. This page is repeated every hour.`,
      advice`To see both Regions, run: ${gdfCommand('status', name)}`,
    ],
  };
};
