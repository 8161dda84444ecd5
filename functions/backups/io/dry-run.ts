import { getSpareId, isTestedInRegion } from '../../contract/backup-clusters.ts';
import type { Manifest } from '../../contract/manifest.ts';
import type { OpenedRestore } from '../../contract/restore.ts';
import type { Settings } from '../../contract/settings.ts';
import { isBlocking } from '../../problems/problem.ts';
import { attempt, valueIfAnswered } from '../../shared/call-result.ts';
import { withFullStop } from '../../shared/sentence.ts';
import { getFirstCluster, getPublishedCluster } from '../../state/named-cluster.ts';
import {
  describePass,
  type Finding,
  formatRestoreFinding,
  getPasswordFindings,
  isWarning,
  testFindings,
} from '../checks/findings.ts';
import { downgradeUpgradeFinding } from '../checks/upgrade.ts';
import type { RestoreObservation, RestorePorts } from './observe-restore.ts';
import { findRestoreBlockers, tryPassword } from './read-prerequisites.ts';
import { checkDnsUpdatable, findNewerBackup } from './read-warnings.ts';
import { readLastCheck, settingsHash } from './records.ts';

interface DryRunInput extends RestoreObservation {
  readonly restoration: OpenedRestore;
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
  planned: DryRunInput,
): Promise<OpenedRestore> => {
  const { restoration, subject } = planned;
  const { existing, obstacles, notes, lastPass, findings = [] } = restoration;
  if (!existing && !subject.cache.restore[subject.here]) return restoration;
  const now = ports.clock.now();
  const [warnings, checked] = await Promise.all([
    findWarnings(ports, settings, planned),
    existing ? [] : checkResources(ports, planned),
  ]);
  const found = [...warnings, ...checked];
  const untested = existing ? [] : findUntested(settings, planned);
  return {
    ...restoration,
    findings: [...findings, ...found, ...untested],
    obstacles: [...obstacles, ...found.filter(isBlocking).map(formatRestoreFinding)],
    notes: [
      ...found.filter(isWarning).map(formatRestoreFinding),
      ...notes,
      ...found.filter(({ reason }) => reason === 'NotChecked').map(({ detail }) => `Unknown: ${detail}`),
      ...untested.map(({ reason, detail }) => `${reason}: ${withFullStop(detail)}`),
      ...(lastPass ? [`A restore test ${describePass(lastPass, now)}.`] : []),
    ],
  };
};

const findWarnings = async (
  ports: RestorePorts,
  settings: Settings,
  { restoration, subject, clients, facts }: DryRunInput,
): Promise<readonly Finding[]> => {
  const { test, existing, backup, empty } = restoration;
  if (test) return [];
  const planned = { ...subject, parameter: clients?.parameter };
  const usesLatest = !existing && !empty && backup === undefined && clients?.inUse.condition !== 'unseen';
  const found = await Promise.all([
    usesLatest ? findNewerBackup(ports, settings, { ...planned, found: facts.found }) : [],
    clients ? checkDnsUpdatable(ports, planned) : [],
  ]);
  return found.flat();
};

const checkResources = async (ports: RestorePorts, { manifest, subject, clients, facts }: DryRunInput) => {
  const { here: region, name, cache } = subject;
  const settings = cache.restore[region];
  const inUse = clients?.parameter ? getPublishedCluster(cache, clients.parameter) : getFirstCluster(cache, cache.home);
  const host = clients?.parameter?.configuration;
  const [read, password, last] = await Promise.all([
    settings
      ? findRestoreBlockers(ports, {
          name,
          region,
          access: cache.access,
          settings,
          manifest,
          host,
          runs: facts.present?.runs,
        })
      : [],
    tryPassword(ports, subject, inUse),
    attempt(() => readLastCheck(ports.journal, name)).then(valueIfAnswered),
  ]);
  return [...read.map(downgradeUpgradeFinding), ...getPasswordFindings(password, last?.findings ?? [])];
};

const findUntested = ({ config }: Settings, { subject, clients, tests, facts }: DryRunInput): readonly Finding[] => {
  const { here: region, name, cache } = subject;
  const wouldRestore = clients?.parameter?.primaryRegion !== region || getSpareId(cache, region) !== undefined;
  const tested = { deployment: config, name, cache, region, settings: settingsHash(cache, region), now: facts.now };
  return tests && isTestedInRegion(cache, region) && wouldRestore ? testFindings(tests, tested) : [];
};
