import { getSpareId, isTestedInRegion } from '../../contract/backup-clusters.ts';
import type { Manifest } from '../../contract/manifest.ts';
import type { StartedRestore } from '../../contract/restore.ts';
import type { Settings } from '../../contract/settings.ts';
import type { WriteCount } from '../../contract/write-count.ts';
import { isBlocking } from '../../problems/problem.ts';
import { attempt, valueOrUndefined } from '../../shared/call-result.ts';
import { getFirstCluster, getPublishedCluster } from '../../state/published-cluster.ts';
import { stillHasData } from '../advice/condition.ts';
import {
  describePassedTest,
  type Finding,
  formatRestoreFinding,
  getPasswordFindings,
  isWarning,
  listRestoreTestFindings,
} from '../checks/findings.ts';
import { downgradeUpgradeFinding } from '../checks/upgrade.ts';
import { toCluster } from '../clusters.ts';
import { getUnprovenNodeType } from '../restore/node-types.ts';
import { listNotes, type RestoreNote, toFindingNote, withNotes } from '../restore/notes.ts';
import { isCutoverTarget, isTaken } from '../situation/slots.ts';
import { checkOtherRegion, countWritesAfterCutover, countWritesSinceBackup } from './count-writes.ts';
import type { RestoreObservation, RestorePorts } from './observe-restore.ts';
import { checkRestorePassword, findRestoreBlockers } from './read-prerequisites.ts';
import { checkDnsUpdatable, findNewerBackup } from './read-warnings.ts';
import { hashRestoreSettings, readLastCheck } from './records.ts';

interface DryRunInput extends RestoreObservation {
  readonly restore: Omit<StartedRestore, 'notes'>;
  readonly notes: readonly RestoreNote[];
  /** The backup whose settings the cluster will get. */
  readonly manifest: Manifest | undefined;
}

/**
 * Adds a dry run's findings. A real run skips these checks, because a false finding must not stop it and ElastiCache
 * rejects anything that it cannot do.
 */
export const withFindings = async (
  ports: RestorePorts,
  settings: Settings,
  input: DryRunInput,
): Promise<StartedRestore> => {
  const { restore, notes, subject: cacheEntry } = input;
  const { existing, obstacles, lastPass, findings = [] } = restore;
  if (!existing && !cacheEntry.cache.restore[cacheEntry.localRegion]) return withNotes(restore, notes);
  const now = ports.clock.now();
  const [writes, warnings, resourceFindings] = await Promise.all([
    countWritesForMove(ports, input),
    findWarnings(ports, settings, input),
    existing ? [] : checkResources(ports, input),
  ]);
  const newFindings = [...warnings, ...resourceFindings];
  const untestedFindings = existing ? [] : listUntestedFindings(settings, input);
  const checkedRestore = {
    ...restore,
    ...(writes && { writes }),
    findings: [...findings, ...newFindings, ...untestedFindings],
    obstacles: [...obstacles, ...newFindings.filter(isBlocking).map(formatRestoreFinding)],
  };
  const allNotes = listNotes(
    ...newFindings.filter(isWarning).map(toFindingNote),
    ...notes,
    ...newFindings.map(({ reason, detail }) => reason === 'NotChecked' && ({ code: 'NotChecked', detail } as const)),
    ...untestedFindings.map(({ reason, detail }) => ({ code: 'Untested', reason, detail }) as const),
    lastPass && { code: 'TestPassed', text: `A restore test ${describePassedTest(lastPass, now)}.` },
  );
  return withNotes(checkedRestore, allNotes);
};

/** Only a cache that responds can be moved, so an outage never waits for this. */
const countWritesForMove = async (
  ports: RestorePorts,
  { restore: { test, existing }, subject: cacheEntry, clients, facts: { slot } }: DryRunInput,
): Promise<WriteCount | undefined> => {
  if (test || !clients || !stillHasData(clients.inUse.condition)) return undefined;
  if (slot.isActive) return existing ? countWritesAfterCutover(ports, cacheEntry, slot) : undefined;
  const source = toCluster(cacheEntry.cache, clients.inUse);
  const restored = existing && isCutoverTarget(slot) ? slot : undefined;
  return checkOtherRegion(ports, cacheEntry, await countWritesSinceBackup(ports, cacheEntry, { source, restored }));
};

const findWarnings = async (
  ports: RestorePorts,
  settings: Settings,
  { restore, subject: cacheEntry, clients, facts }: DryRunInput,
): Promise<readonly Finding[]> => {
  const { test, existing, backup, empty, isIsolated } = restore;
  if (test) return [];
  const input = { ...cacheEntry, parameter: clients?.parameter };
  const usesLatestBackup = !existing && !empty && backup === undefined && clients?.inUse.condition !== 'unseen';
  const newFindings = await Promise.all([
    usesLatestBackup ? findNewerBackup(ports, settings, { ...input, backups: facts.backups }) : [],
    clients && (existing || !isIsolated) ? checkDnsUpdatable(ports, input) : [],
  ]);
  return newFindings.flat();
};

const checkResources = async (ports: RestorePorts, input: DryRunInput) => {
  const { restore, manifest, subject: cacheEntry, clients, facts, tests } = input;
  const { localRegion: region, name, cache } = cacheEntry;
  const settings = cache.restore[region];
  const inUse = clients?.parameter ? getPublishedCluster(cache, clients.parameter) : getFirstCluster(cache, cache.home);
  const host = clients?.parameter?.configuration;
  const [blockers, password, lastCheck] = await Promise.all([
    settings
      ? findRestoreBlockers(ports, {
          name,
          region,
          access: cache.access,
          settings,
          manifest,
          host,
          network: cache.network[region],
          // A test shows whether the Region has the node type.
          nodeType: restore.test
            ? undefined
            : getUnprovenNodeType(restore.order?.nodeType, { region, manifest, tests }),
          runningEngine: facts.present?.runs,
        })
      : [],
    checkRestorePassword(ports, cacheEntry, inUse),
    attempt(() => readLastCheck(ports.journal, name)).then(valueOrUndefined),
  ]);
  // A run reuses the addresses of a cluster that it resumes or replaces.
  const relevantBlockers = blockers.filter(
    ({ subject }) => subject !== 'addresses' || restore.test || !isTaken(facts.slot),
  );
  return [
    ...relevantBlockers.map(downgradeUpgradeFinding),
    ...getPasswordFindings(password, lastCheck?.findings ?? []),
  ];
};

const listUntestedFindings = (
  { config }: Settings,
  { subject: cacheEntry, clients, tests, facts }: DryRunInput,
): readonly Finding[] => {
  const { localRegion: region, name, cache } = cacheEntry;
  const wouldRestore = clients?.parameter?.primaryRegion !== region || getSpareId(cache, region) !== undefined;
  const testContext = {
    deployment: config,
    name,
    cache,
    region,
    settings: hashRestoreSettings(cache, region),
    now: facts.situation.now,
  };
  return tests && isTestedInRegion(cache, region) && wouldRestore ? listRestoreTestFindings(tests, testContext) : [];
};
