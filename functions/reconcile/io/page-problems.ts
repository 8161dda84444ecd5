import { type KeyLoss, withLoss } from '../../contract/lineage.ts';
import { metrics } from '../../contract/names.ts';
import { createAlertStore, notifyProblems } from '../../paging/io/notify-problems.ts';
import { escalateStandbyLoss } from '../../paging/io/standby-loss.ts';
import { buildDataLossPage } from '../../paging/pages/outage.ts';
import { buildAdoptedPage, buildProblemPage } from '../../paging/pages/problem-pages.ts';
import { buildProblemsResolvedPage } from '../../paging/pages/problems-resolved.ts';
import { logSuppressedPage } from '../../paging/suppression.ts';
import { updateClusterRecord } from '../../state/io/cluster-record.ts';
import { findNewAdoption } from '../external-changes.ts';
import { findNewKeyLoss, getReplicatedLoss, listAffectedBackups, planReplicatedLoss, toKeyLoss } from '../key-loss.ts';
import { getProblemCause, isOnlyStandbyReplaced, withKnownCauses } from '../known-causes.ts';
import { isDnsCatchingUp } from '../outage-ended.ts';
import type { AppliedPass, PagedPass, Pass, ReconcilePorts } from '../pass.ts';
import { buildPassState } from '../pass-state.ts';
import type { OutageStatus } from './page-outage.ts';

/** Stores the pass's observations and sends its problems to the notifier. Writes only if something changed. */
export const pageProblems = async (
  ports: ReconcilePorts,
  pass: PagedPass & Pick<Pass, 'settings' | 'sharedIncidents'>,
  { since: outage, isEndPending, endPagedAt }: OutageStatus,
): Promise<void> => {
  const { observation, assessment, stored, state } = pass;
  const { config } = pass.settings;
  const problems = withKnownCauses(pass);
  const { name: datastore, localRegion: region } = observation;
  const { availability } = assessment.health;
  for (const { detail, error, reason } of problems) {
    ports.log.warn('difference found', { datastore, reason: error ?? reason, detail });
    ports.meter.count(metrics.differenceFound, { [metrics.dimension]: datastore, Reason: error ?? reason });
  }
  // If this pass has just published, its observation dates from before clients could write.
  const isAvailable = availability.state === 'served' && !availability.misled?.includes(region);
  const context = { datastore, region, availability };
  const resolvedPage = buildProblemsResolvedPage({
    datastore,
    region,
    clients: availability,
    runbookSections: ['Differences'],
  });
  const alerts = state?.standing;
  await notifyProblems(ports, {
    problems: await escalateStandbyLoss(ports, {
      config,
      name: datastore,
      problems,
      activeAlerts: alerts,
      isReplaced: isOnlyStandbyReplaced(observation),
    }),
    activeAlerts: alerts,
    availability,
    saveAlerts: createAlertStore(ports.journal, { stored, state: buildPassState(pass) }),
    buildPage: (problem) => buildProblemPage({ ...context, outage }, problem),
    buildResolutionPage:
      isAvailable && outage === undefined && !isEndPending && !isDnsCatchingUp(pass) ? resolvedPage : undefined,
    endPagedAt,
    sharedIncidents: pass.sharedIncidents,
    getCause: (problem) => getProblemCause(problem, pass),
    onSuppressed: (about, reason) => logSuppressedPage(ports, { datastore, about, reason }),
  });
};

/**
 * Pages once when the primary has lost its keys, even after an outage, because the end-of-outage page does not open an
 * incident. The other Regions replicate the loss and leave the page to the primary Region, unless it stays down.
 * Every Region records the loss for the datastore's backups. Returns when a loss was last handled.
 */
export const pageKeyLoss = async (
  ports: ReconcilePorts,
  pass: AppliedPass & Pick<Pass, 'settings'>,
  { isEndPending }: OutageStatus,
): Promise<number | undefined> => {
  const { name: datastore, localRegion: region, readAt, probe } = pass.observation;
  const { evidence, health } = pass.assessment;
  const keyLoss = findNewKeyLoss(pass);
  const recordLoss = async (loss: KeyLoss) => {
    const affectedBackups = listAffectedBackups(pass.settings, { datastore, ...loss });
    for (const { name } of affectedBackups)
      await updateClusterRecord(ports.journal, { cache: name }, (record) => withLoss(record, loss));
  };
  const { availability } = health;
  const page = (loss: NonNullable<typeof keyLoss>, primary: string) => {
    const [backups] = listAffectedBackups({ ...pass.settings, region: primary }, { datastore, ...loss });
    const facts = { datastore, region, availability, ...loss, backups, shardCount: probe?.shards.length ?? 1 };
    return ports.pager.page({ ...buildDataLossPage(facts), recoveryOf: backups?.name });
  };
  if (keyLoss && evidence.roles.here === 'SECONDARY') {
    const loss = getReplicatedLoss(pass, keyLoss);
    if (!loss) return readAt;
    await recordLoss(loss);
    const { primary = region } = evidence.roles;
    const isPreferred = pass.observation.datastore.preference.find((member) => member !== primary) === region;
    const action = planReplicatedLoss(keyLoss, {
      isPrimaryDown: availability.state === 'unserved',
      isPreferred,
      now: readAt,
    });
    if (action === 'page') await page(keyLoss, primary);
    return action === 'wait' ? pass.state?.emptiedNotedAt : readAt;
  }
  // An old primary that restarted with no data is about to resync from the new one, so clients have not lost anything.
  const isInUse = evidence.roles.here === 'PRIMARY' && ['served', 'moving'].includes(health.name);
  if (!keyLoss || !isInUse) return pass.state?.emptiedNotedAt;
  const isDue = availability.state === 'served' && !isEndPending;
  // The page and the record are independent of each other. If either fails, the next pass repeats both.
  try {
    if (isDue) await page(keyLoss, region);
  } finally {
    await recordLoss(toKeyLoss(keyLoss));
  }
  return isDue ? keyLoss.notedAt : pass.state?.emptiedNotedAt;
};

/**
 * Pages once when the primary was moved to this Region outside the orchestrator. Returns when such a move was last
 * handled.
 */
export const pageAdoption = async (ports: ReconcilePorts, pass: AppliedPass): Promise<number | undefined> => {
  const { name: datastore, localRegion: region, readAt } = pass.observation;
  const { availability } = pass.assessment.health;
  const adoption = findNewAdoption(pass);
  if (!adoption) return pass.state?.adoptionNotedAt;
  if (availability.state !== 'served' || isDnsCatchingUp(pass)) {
    logSuppressedPage(ports, { datastore, about: 'adopted', reason: 'NotAllServed' });
    return pass.state?.adoptionNotedAt;
  }
  // An adoption does not record its origin, which is certain only with two members.
  const [from, third] = [...pass.observation.groups.keys()].filter((member) => member !== region);
  await ports.pager.page(
    buildAdoptedPage({ datastore, region, availability, from: third ? undefined : from }, adoption),
  );
  return readAt;
};
