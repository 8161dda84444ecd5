import { basename } from 'node:path';
import { formatNumber } from '../../../../report/format.ts';
import { gdf } from '../../../output/programs.ts';
import { abbreviateNames } from '../../../output/text.ts';
import type { KeyGroup } from '../key-groups.ts';
import { formatPrefix } from '../key-names.ts';
import type { PlannedFile } from '../plan.ts';
import { isJobQueue } from '../queues.ts';
import { defaultRate } from '../target/rate-limiter.ts';
import { isServerless, mayOverlap, type PlannedLoad } from './planned-load.ts';

export type Warnings = readonly (string | false | undefined)[];

export const listWarnings = (load: PlannedLoad): readonly string[] =>
  [
    ...(load.source.backup?.warnings ?? []),
    ...warnAboutFiles(load),
    mayOverlap(load) &&
      "A key that is in several files gets the newest file's value, and is counted above once for each file.",
    ...warnAboutSelection(load),
    load.selection.isIncluded &&
      load.plan.included.length === 0 &&
      '--include changes nothing here: it only selects keys that gdf would leave out as those of a library. To load only some keys, use --match.',
    load.plan.missing + load.plan.existing === 0 &&
      'Without a key to try, gdf could not check that this user may load keys.',
    ...warnAboutLibraries(load),
    warnAboutUnknownLimit(load),
    ...(load.plan.missing > 0 ? warnAboutAddedKeys(load) : []),
  ].filter((text) => typeof text === 'string');

export const warnAboutUnknownLimit = (load: Pick<PlannedLoad, 'shards' | 'destination'>): string | undefined =>
  isServerless(load) && load.destination?.endpoint.maxEcpu === undefined
    ? `With --to, gdf does not know this cache's ECPU maximum. It uses up to ${formatNumber(defaultRate)} ECPUs a second, also in a dry run, which can get your application throttled.`
    : undefined;

export const warnAboutFiles = (load: PlannedLoad): Warnings => {
  const { files, slotGap } = load.plan;
  const name = (isAffected: (file: PlannedFile) => boolean): string =>
    abbreviateNames(files.filter(isAffected).map((file) => basename(file.name)));
  const [unverified, bases] = [name(({ hasChecksum }) => !hasChecksum), name(({ isAofBase }) => isAofBase)];
  return [
    unverified !== '' && `Not verified, because there is no checksum: ${unverified}.`,
    bases !== '' && `The base of an append-only file lacks every write since it was saved: ${bases}.`,
    !load.source.backup &&
      slotGap &&
      `A shard's file may be missing, because no key is in the slots ${slotGap.join(' to ')}. List every shard's file after --file.`,
    files.some(({ hasFunctions }) => hasFunctions) && 'Functions are not loaded.',
    files.some(({ hasModuleData }) => hasModuleData) &&
      "Modules' data outside keys, such as search indexes, is not loaded.",
  ];
};

export const warnAboutSelection = ({ plan, selection }: PlannedLoad): Warnings => {
  const empty = [...(selection.databases?.keys() ?? [])].filter((db) => !plan.databases.includes(db));
  return [
    empty.length > 0 &&
      plan.databases.length > 0 &&
      `The backup has no keys in database ${empty.join(', ')}. Its keys are in database ${plan.databases.join(', ')}.`,
    plan.unmatched.length > 0 &&
      `No key matches ${plan.unmatched.join(' or ')}. A pattern must match the whole name, so it may need a * at either end.`,
  ];
};

export const warnAboutLibraries = ({ plan: { queues, included }, destination }: PlannedLoad): Warnings => {
  const [leftOut, hasJobs] = [queues.length > 0, queues.some(isJobQueue)];
  const others = [...new Set(included.filter((queue) => !isJobQueue(queue)).map(({ library }) => library))];
  return [
    leftOut &&
      `A library's keys are only consistent together, so they are left out${hasJobs ? ': jobs would be lost or run twice' : ''}. If some of them are your own data, add them with --include PATTERN.`,
    hasJobs && destination?.cache && `If you need the old jobs, see the rollback in ${gdf} explain flush`,
    included.some(isJobQueue) &&
      '--include selects keys that look like those of a job queue. If they are, that is safe only with stopped workers and an empty queue.',
    others.length > 0 &&
      `--include selects keys of ${others.join(', ')}. That is safe only for an object that is missing, with all of its keys.`,
  ];
};

const warnAboutAddedKeys = (load: PlannedLoad): Warnings => [
  'gdf does not recognise every job queue. If the table adds one, leave it out with --exclude.',
  'Keys that were deleted on purpose come back too, such as revoked sessions, locks and invalidated entries.',
  load.plan.existing > 0 && 'A counter that has started again keeps its lower value.',
  ...warnAboutWrites(load, load.plan.groups),
];

/** Says how writing these groups can go wrong. */
export const warnAboutWrites = (load: PlannedLoad, groups: readonly KeyGroup[]): Warnings => {
  const { destination, plan } = load;
  const blocking = new Set(groups.filter((group) => group.blocking > 0).map(({ prefix }) => formatPrefix(prefix)));
  return [
    blocking.size > 0 &&
      `Large values block the server while they load, so clients and health checks may time out: ${abbreviateNames([...blocking])}.`,
    plan.untriedModules.length > 0 &&
      `gdf has not checked that the server has the module for ${plan.untriedModules.join(', ')}, because those values are too large to try.`,
    plan.mayNotFit &&
      'The keys may not all fit. gdf stops before memory runs out, so use --match for those that matter most, or add memory.',
    isServerless(load) &&
      'This cache does not report its memory, so gdf cannot stop in time. At its storage limit, it evicts live keys or rejects writes.',
    destination?.cache?.isVerified === false && `gdf cannot verify that the tunnel leads to ${destination.name}.`,
  ];
};
