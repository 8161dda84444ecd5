import { type Loss, withLoss } from '../../contract/lineage.ts';
import { metrics } from '../../contract/names.ts';
import { withLostStandby } from '../../paging/io/lost-standby.ts';
import { createAlertStore, notifyProblems } from '../../paging/io/notify-problems.ts';
import { adoptedPage, differencePage } from '../../paging/pages/difference.ts';
import { emptiedPage } from '../../paging/pages/outage.ts';
import { problemsResolvedPage } from '../../paging/pages/problems-resolved.ts';
import { logSilence } from '../../paging/silence.ts';
import { updateClusterRecord } from '../../state/io/cluster-record.ts';
import { findEmptiedShards, getReplicatedLoss, listAffectedBackups, toKeyLoss } from '../emptied.ts';
import { newAdoption } from '../external-changes.ts';
import { lacksOnlyReplaced, withKnownCauses } from '../known-causes.ts';
import { rememberPass } from '../memory.ts';
import { isDnsCatchingUp } from '../outage-ended.ts';
import type { AppliedPass, PagedPass, Pass, ReconcilePorts } from '../pass.ts';
import type { OutageStatus } from './page-outage.ts';

/** Stores the pass's observations and sends its problems to the notifier. Writes only if something changed. */
export const pageProblems = async (
  ports: ReconcilePorts,
  pass: PagedPass & Pick<Pass, 'settings'>,
  { since: outage, isEndPending, endPagedAt }: OutageStatus,
): Promise<void> => {
  const { observation, assessed, stored, memory } = pass;
  const { config } = pass.settings;
  const found = config.fewerWakes === 'grouped' ? withKnownCauses(pass) : pass.problems;
  const { name: datastore, here: region } = observation;
  const { availability } = assessed.situation;
  for (const { detail, error, reason } of found) {
    ports.log.warn('difference found', { datastore, reason: error ?? reason, detail });
    ports.meter.count(metrics.differenceFound, { [metrics.dimension]: datastore, Reason: error ?? reason });
  }
  // If this pass has just published, its observation dates from before clients could write.
  const isServed = availability.state === 'served' && !availability.misled?.includes(region);
  const context = { datastore, region, availability };
  const resolvedPage = problemsResolvedPage({ datastore, region, clients: availability, about: ['Differences'] });
  const standing = memory?.standing;
  await notifyProblems(ports, {
    found: await withLostStandby(ports, {
      config,
      name: datastore,
      found,
      standing,
      isReplaced: lacksOnlyReplaced(observation),
    }),
    standing,
    remember: createAlertStore(ports.journal, { stored, rest: rememberPass(pass) }),
    pageOf: (problem) => differencePage({ ...context, outage }, problem),
    endOf: isServed && outage === undefined && !isEndPending && !isDnsCatchingUp(pass) ? resolvedPage : undefined,
    endPagedAt,
    onSilence: (about, reason) => logSilence(ports, { datastore, about, reason }),
  });
};

/**
 * Pages once when the primary has lost its keys, even after an outage, because the end-of-outage page does not open an
 * incident. The other Regions replicate the loss and leave the page to the primary Region. Every Region records the
 * loss for the datastore's backups. Returns when a loss was last handled.
 */
export const pageEmptied = async (
  { journal, pager }: ReconcilePorts,
  applied: AppliedPass & Pick<Pass, 'settings'>,
  { isEndPending }: OutageStatus,
): Promise<number | undefined> => {
  const { name: datastore, here: region, readAt, probe } = applied.observation;
  const { evidence, situation } = applied.assessed;
  const emptied = findEmptiedShards(applied);
  const recordLoss = async (loss: Loss) => {
    const affected = listAffectedBackups(applied.settings, { datastore, ...loss });
    for (const { name } of affected)
      await updateClusterRecord(journal, { cache: name }, (held) => withLoss(held, loss));
  };
  if (emptied && evidence.roles.here === 'SECONDARY') {
    const loss = getReplicatedLoss(applied, emptied);
    if (loss) await recordLoss(loss);
    return readAt;
  }
  // An old primary that restarted with no data is about to resync from the new one, so clients have not lost anything.
  const isInUse = evidence.roles.here === 'PRIMARY' && ['served', 'moving'].includes(situation.name);
  const { availability } = situation;
  if (!emptied || !isInUse) return applied.memory?.emptiedNotedAt;
  const isDue = availability.state === 'served' && !isEndPending;
  const [backups] = listAffectedBackups(applied.settings, { datastore, ...emptied });
  const page = emptiedPage({ datastore, region, availability, ...emptied, backups, of: probe?.shards.length ?? 1 });
  // The page and the record are independent of each other. If either fails, the next pass repeats both.
  try {
    if (isDue) await pager.page(page);
  } finally {
    await recordLoss(toKeyLoss(emptied));
  }
  return isDue ? emptied.notedAt : applied.memory?.emptiedNotedAt;
};

/**
 * Pages once when the primary was moved to this Region outside the orchestrator. Returns when such a move was last
 * handled.
 */
export const pageAdopted = async (ports: ReconcilePorts, applied: AppliedPass): Promise<number | undefined> => {
  const { name: datastore, here: region, readAt } = applied.observation;
  const { availability } = applied.assessed.situation;
  const adoption = newAdoption(applied);
  if (!adoption) return applied.memory?.adoptionNotedAt;
  if (availability.state !== 'served' || isDnsCatchingUp(applied)) {
    logSilence(ports, { datastore, about: 'adopted', reason: 'NotAllServed' });
    return applied.memory?.adoptionNotedAt;
  }
  await ports.pager.page(adoptedPage({ datastore, region, availability }, adoption));
  return readAt;
};
