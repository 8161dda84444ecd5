import type { BackupReport } from '../contract/backup-run.ts';
import type { BackedUpCache } from '../contract/backups.ts';
import { names } from '../contract/names.ts';
import type { Region } from '../contract/region.ts';
import type { RestoreFinding } from '../contract/restore-checks.ts';
import type { Availability } from '../health/availability.ts';
import type { Page } from '../paging/pages/page.ts';
import { areAnyStranded, dnsTodo, strandedLine } from '../publication/dns-lines.ts';
import { ended } from '../shared/sentence.ts';
import { isUsable } from './catalog.ts';
import { describe } from './findings.ts';
import { existingRequest, restoreRequest, restoreRequests } from './restore-pages.ts';
import type { Doubted } from './trust.ts';
import { doubtOf } from './trust.ts';

interface Seen {
  readonly name: string;
  readonly cache: BackedUpCache;
  readonly here: Region;
  /** The Region to whose cluster clients are directed. */
  readonly published: Region;
  readonly detail: string;
  readonly dns?: Availability['dns'];
  readonly outage: string | undefined;
  /** The status of this Region's cluster, if it exists and clients are directed elsewhere. */
  readonly unused: string | undefined;
}

/** A cache without a standby is down. If it does not recover by itself, only a restore brings it back. */
export const cacheDownPage = (seen: Seen): Page => ({
  kind: 'began',
  datastore: seen.name,
  region: seen.here,
  outage: seen.outage,
  about: ['Restore a cache'],
  // Another Region sees only that ElastiCache does not answer. The caches may serve all the same.
  clients: `Clients ${seen.published === seen.here ? '' : 'probably '}cannot write: ${ended(seen.detail)}`,
  ...whatToDo(seen),
});

const ifNoRunWorks = 'if no execution of "restore" is running';

const whatToDo = ({ name, cache, here, published, unused }: Seen): Pick<Page, 'todo' | 'facts' | 'requests'> => {
  const own = cache.replicationGroups[here];
  if (unused === 'creating')
    return {
      todo: `Wait for the restore in ${here}.`,
      facts: [`ElastiCache is creating ${own}. The restore moves clients there when it holds the data.`],
      requests: [restoreRequest(name, here, `To continue, ${ifNoRunWorks}`)],
    };
  const there = Object.keys(cache.restore).find((region) => region !== published);
  const isThere = isUsable(unused);
  return {
    todo: there
      ? `If ${published} does not return soon, restore the cache in ${there}.`
      : `Repair the cluster in ${published}. No restore is configured in another Region.`,
    facts: [
      'Nothing restores it by itself, because a restore loses all writes since the last backup.',
      ...(isThere ? [`${own} exists in ${here}, with older data. An execution of "restore" may still fill it.`] : []),
    ],
    requests: [
      ...(there ? restoreRequests(name, there) : []),
      ...(isThere ? [existingRequest(name, here, `To move clients to ${own}, ${ifNoRunWorks}`)] : []),
    ],
  };
};

export const cacheUpPage = ({ name, cache, here, published, detail, dns, outage, unused }: Seen): Page => ({
  kind: 'over',
  datastore: name,
  region: here,
  outage,
  about: ['Restore a cache'],
  clients: areAnyStranded(dns) ? strandedLine({ detail }, dns) : `Clients are served again: ${detail}.`,
  todo: dnsTodo(dns) ?? 'Nothing to do.',
  facts: [
    `The parameter points to ${published}.`,
    ...(unused ? [`${cache.replicationGroups[here]} in ${here} is ${unused}, and clients do not use it.`] : []),
    ...(unused === 'creating' ? ['The restore will not move clients. At its end, it asks you.'] : []),
  ],
});

/** Clients have moved from this Region's cluster to the one of another Region. */
export const cacheFollowsPage = ({
  name,
  cache,
  here,
  published,
}: Pick<Seen, 'name' | 'cache' | 'here' | 'published'>): Page => ({
  kind: 'over',
  datastore: name,
  region: here,
  headline: `clients use ${published}`,
  about: ['Lead clients home after a restore'],
  clients: `The parameter in ${here} now points to ${published} too. Clients with an old connection still write to ${here}.`,
  todo: `Decide what to do with ${cache.replicationGroups[here]} in ${here}.`,
  facts: [
    `It holds the writes from before clients left it. Nothing copies them to ${published}.`,
    'Before you delete it, check that its metric SetTypeCmds is zero.',
    ...(cache.restore[here] ? [`While ${cache.replicationGroups[here]} exists, no backup can be restored here.`] : []),
  ],
  requests: [existingRequest(name, here, 'To move clients back to it, with the data that it holds')],
  ends: ['ALARM'],
});

/** `WatchCaches` has changed the DNS record of a cache that takes writes. A restore could not, or somebody edited it. */
export const recordFollowsPage = ({
  name,
  here,
  record,
  endpoint,
}: Pick<Seen, 'name' | 'here'> & { readonly record: string; readonly endpoint: string }): Page => ({
  kind: 'over',
  datastore: name,
  region: here,
  headline: 'the DNS record follows',
  about: ['Restore a cache'],
  clients: `Clients that read Parameter Store can write in ${here}. Clients of ${record} follow in about a minute.`,
  todo: `If you pointed clients to the cluster by hand, point them to ${record} again.`,
  facts: [`${record} now points to ${endpoint}.`],
});

/** A parameter that `WatchCaches` can neither confirm nor repair. */
export interface Unconfirmed extends Pick<Seen, 'name' | 'cache' | 'here'> {
  readonly doubted: Doubted;
  /** The Region that clients shall use, by the parameters that nothing contradicts. */
  readonly believed: Region | undefined;
  /** What became of a write through this Region's parameter, if there is one. */
  readonly availability: Pick<Availability, 'state'> | undefined;
}

export const cacheUnconfirmedPage = ({ name, cache, here, doubted, believed, availability }: Unconfirmed): Page => {
  const isWrong = doubted.verdict === 'refuted';
  const isForPeople = doubted.verdict !== 'unknown';
  const regions = isWrong && believed !== undefined ? [believed] : Object.keys(cache.replicationGroups);
  const others =
    availability?.state === 'served' && doubted.region !== here ? ` Those that read it in ${here} are served.` : '';
  return {
    kind: 'difference',
    datastore: name,
    region: here,
    headline: 'Unconfirmed',
    about: ['Unconfirmed'],
    clients: `Clients that read the parameter in ${doubted.region} get an endpoint that ${isWrong ? 'is' : 'may be'} wrong.${others}`,
    todo: isForPeople
      ? 'Move all clients to the cluster that has the current data.'
      : `Find out why ${doubted.parameter.primaryRegion} does not confirm it.`,
    facts: [
      `Not confirmed: ${doubtOf(doubted)}.`,
      isForPeople
        ? `CloudTrail (PutParameter) shows who wrote ${names.endpointParameter(name)} in ${doubted.region}. Or the Regions have different configurations.`
        : `When it is confirmed, ${here} copies it.`,
      `Until then, ${here} changes neither its parameter nor the DNS record. This page is repeated every hour.`,
    ],
    requests: (isForPeople ? regions : []).map((region) =>
      existingRequest(name, region, `To move all clients to ${cache.replicationGroups[region]}`),
    ),
  };
};

/** A backup failed, or is smaller than expected. */
export const backupPage = (report: BackupReport, execution: string): Page => {
  const { cache, region, outcome, reason, backup } = report;
  const isDoubtful = outcome === 'doubtful';
  return {
    kind: 'backup',
    datastore: cache,
    region,
    headline: outcome,
    execution,
    about: ['Backups'],
    // A backup that fails on every schedule is one problem.
    occasion: outcome,
    clients: 'This does not affect clients.',
    todo: isDoubtful
      ? 'Check whether the cache has lost its data.'
      : backup === undefined
        ? 'Correct the cause below, and start the backup again.'
        : 'Find out why older backups could not be deleted.',
    facts: isDoubtful
      ? [`${backup} is complete, but ${reason}.`, 'Until you accept the new size, a restore takes an older backup.']
      : [reason, backup === undefined ? 'No backup was made. Earlier backups are kept.' : `${backup} is complete.`],
    requests: [
      isDoubtful
        ? { why: 'If the cache holds what it should', region, machine: names.backup, input: { cache, accept: true } }
        : { why: 'To back it up now', region, machine: names.backup, input: { cache } },
    ],
  };
};

interface Found {
  readonly name: string;
  readonly region: Region;
  readonly reason: string;
  /** Empty if it is over. */
  readonly findings: readonly RestoreFinding[];
}

/** What was found in calm times, or that it is over. */
export const findingsPage = ({ name, region, reason, findings }: Found): Page => {
  const page = { datastore: name, region, about: [reason] as const, clients: 'This does not affect clients now.' };
  const [first, ...others] = findings;
  const trouble = `DIFFERENCE/${reason}` as const;
  if (!first)
    return { ...page, kind: 'over', ends: [trouble], headline: `${reason} is over`, todo: 'Nothing to do.', facts: [] };
  const isAboutRestore = reason === 'RestoreWouldFail';
  const check = { why: 'To check again', region, machine: names.restore, input: { cache: name, dryRun: true } };
  return {
    ...page,
    clients: `${page.clients} But ${isAboutRestore ? `a restore in ${region} would fail` : 'a cluster blocks the next restore test'}.`,
    requests: isAboutRestore ? [check] : [],
    kind: 'difference',
    opens: trouble,
    headline: reason,
    todo: first.todo,
    facts: [ended(first.detail), ...others.map(describe), 'This page is repeated every day.'],
  };
};
