import { isTestedIn, spareIn } from '../../contract/backup-clusters.ts';
import type { Manifest } from '../../contract/manifest.ts';
import type { Restoration } from '../../contract/restore.ts';
import type { Settings } from '../../contract/settings.ts';
import { isBlocking } from '../../problems/problem.ts';
import { attempt, valueIfAnswered } from '../../shared/call-result.ts';
import { ended } from '../../shared/sentence.ts';
import { clusterNamedBy, firstIn } from '../../state/named-cluster.ts';
import { describe, describePass, type Finding, isWarning, testFindings, triedOrEarlier } from '../checks/findings.ts';
import { beforeNextBackup } from '../checks/upgrade.ts';
import { readLastCheck, settingsHash } from './notes.ts';
import type { RestoreObservation, RestorePorts } from './observe-restore.ts';
import { findObstacles, tryPassword } from './read-prerequisites.ts';
import { findDnsObstacle, findNewerBackup } from './read-warnings.ts';

interface Planned extends RestoreObservation {
  readonly restoration: Restoration;
  /** The backup whose settings the cluster will get. */
  readonly manifest: Manifest | undefined;
}

/**
 * Adds a dry run's findings. A real run skips these checks, because a false finding must not stop it and ElastiCache
 * rejects anything that it cannot do.
 */
export const withFindings = async (ports: RestorePorts, settings: Settings, planned: Planned): Promise<Restoration> => {
  const { restoration, subject } = planned;
  const { existing, obstacles, notes, lastPass, findings = [] } = restoration;
  if (!existing && !subject.cache.restore[subject.here]) return restoration;
  const now = ports.clock.now();
  const [warned, checked] = await Promise.all([
    findWarnings(ports, settings, planned),
    existing ? [] : checkResources(ports, planned),
  ]);
  const found = [...warned, ...checked];
  const untested = existing ? [] : findUntested(settings, planned);
  return {
    ...restoration,
    findings: [...findings, ...found, ...untested],
    obstacles: [...obstacles, ...found.filter(isBlocking).map(describe)],
    notes: [
      ...found.filter(isWarning).map(describe),
      ...notes,
      ...found.filter(({ reason }) => reason === 'NotChecked').map(({ detail }) => `Unknown: ${detail}`),
      ...untested.map(({ reason, detail }) => `${reason}: ${ended(detail)}`),
      ...(lastPass ? [`A restore test ${describePass(lastPass, now)}.`] : []),
    ],
  };
};

const findWarnings = async (
  ports: RestorePorts,
  settings: Settings,
  { restoration, subject, clients, facts }: Planned,
): Promise<readonly Finding[]> => {
  const { test, existing, backup, empty } = restoration;
  if (test) return [];
  const planned = { ...subject, parameter: clients?.parameter };
  const takesNewest = !existing && !empty && backup === undefined && clients?.inUse.condition !== 'unseen';
  const found = await Promise.all([
    takesNewest ? findNewerBackup(ports, settings, { ...planned, found: facts.found }) : [],
    clients ? findDnsObstacle(ports, planned) : [],
  ]);
  return found.flat();
};

const checkResources = async (ports: RestorePorts, { manifest, subject, clients, facts }: Planned) => {
  const { here: region, name, cache } = subject;
  const settings = cache.restore[region];
  const inUse = clients?.parameter ? clusterNamedBy(cache, clients.parameter) : firstIn(cache, cache.home);
  const host = clients?.parameter?.configuration;
  const [read, password, last] = await Promise.all([
    settings
      ? findObstacles(ports, {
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
  return [...read.map(beforeNextBackup), ...triedOrEarlier(password, last?.findings ?? [])];
};

const findUntested = ({ config }: Settings, { subject, clients, tests, facts }: Planned): readonly Finding[] => {
  const { here: region, name, cache } = subject;
  const wouldRestore = clients?.parameter?.primaryRegion !== region || spareIn(cache, region) !== undefined;
  const tested = { deployment: config, name, cache, region, settings: settingsHash(cache, region), now: facts.now };
  return tests && isTestedIn(cache, region) && wouldRestore ? testFindings(tests, tested) : [];
};
