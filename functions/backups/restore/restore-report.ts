import type { RestoreReport, RestoreState, StartedRestore } from '../../contract/restore.ts';
import { describeCaughtError } from '../../shared/errors.ts';
import { formatDuration } from '../../shared/time.ts';
import { getTargetHost } from '../../state/published-parameter.ts';
import { isWarning } from '../checks/findings.ts';
import { describeOrigin, getClusterOrigin } from './empty.ts';
import type { NoteCode } from './notes.ts';

/** Builds the report for a finished restore. Pure. */
export const buildRestoreReport = (state: RestoreState, closedAt: string): RestoreReport => {
  const { restore, cluster, published, error } = state;
  const { cache, region, replicationGroupId, manifest, obstacles, openedAt } = restore;
  const { backup, empty, clusterId, nodeType, existing, accept, keepClients, test } = restore;
  const asked = {
    ...(backup !== undefined && { backup }),
    ...(empty && { empty }),
    ...(clusterId !== undefined && { clusterId }),
    ...(nodeType !== undefined && { nodeType }),
    ...(existing && { existing }),
    ...(accept && { accept }),
    ...(keepClients && { keepClients }),
    ...(test && { test }),
  };
  const { writes } = published ?? restore;
  const base = {
    ...(Object.keys(asked).length > 0 && { asked }),
    cache,
    region,
    replicationGroupId,
    ...(restore.kind && { kind: restore.kind }),
    obstacles,
    ...(restore.needsAccept && { needsAccept: true }),
    ...((published ?? restore).isIsolated && { isIsolated: true }),
    ...(restore.isInPlace && { isInPlace: true }),
    ...(restore.isBesideRun && { isBesideRun: true }),
    ...(restore.isAlone && { isAlone: true }),
    ...(cluster?.isOver && cluster.lacks && { isShort: true }),
    ...collectNotes(state),
    openedAt,
    closedAt,
    degraded: published?.degraded ?? [],
    ...(manifest && { backup: manifest.backup, dataFrom: manifest.dataFrom }),
    ...(restore.order?.nodeType && { nodeType: restore.order.nodeType }),
    ...(restore.servedBy !== undefined && { servedBy: restore.servedBy }),
    ...(restore.inUse && { inUse: restore.inUse }),
    ...(restore.dns && { dns: restore.dns }),
    ...(cluster?.keys !== undefined && { keys: cluster.keys }),
    ...(writes && { writes }),
    ...(restore.findings && { findings: restore.findings }),
  };
  if (error) return { ...base, outcome: 'failed', reason: describeCaughtError(error) };
  if (restore.dryRun)
    return {
      ...base,
      outcome: 'planned',
      reason: obstacles[0] ?? restore.findings?.find(isWarning)?.detail ?? describeCleanDryRun(restore),
    };
  if (obstacles.length > 0) return { ...base, outcome: 'held', reason: obstacles.join('; ') };
  if (cluster?.measured) {
    const { measured, detail } = cluster;
    return {
      ...base,
      measured,
      outcome: 'passed',
      reason: `after ${formatDuration(measured.rtoSeconds * 1000)}, ${detail}`,
    };
  }
  if (cluster?.hasYielded) return { ...base, outcome: 'yielded', reason: cluster.detail };
  if (!published?.record) return { ...base, outcome: 'held', reason: published?.held ?? 'nothing was published' };
  const endpoint = getTargetHost(published.record);
  return restore.existing
    ? { ...base, endpoint, outcome: 'published', reason: `the parameter points to ${region}` }
    : {
        ...base,
        endpoint,
        outcome: 'restored',
        reason: `${cache} was restored ${describeOrigin(getClusterOrigin(restore))}`,
      };
};

/** The steps after `OpenRestore` pass on their notes as text, so the member that holds a note determines its code. */
const collectNotes = ({
  restore,
  created,
  cluster,
  published,
}: RestoreState): Pick<RestoreReport, 'notes' | 'codedNotes'> => {
  const quote = (code: NoteCode, texts: string | readonly string[] = []) =>
    [texts].flat().map((text) => ({ code, text }));
  const leading = [
    ...quote('KeysMissing', cluster?.isOver ? cluster.lacks : []),
    ...quote('Contents', published?.notes),
  ];
  const trailing = [...quote('SettingsRejected', created?.lacks), ...quote('TestObservation', cluster?.seen)];
  const { codedNotes } = restore.execution;
  return {
    notes: [...leading.map(({ text }) => text), ...restore.notes, ...trailing.map(({ text }) => text)],
    ...(codedNotes && { codedNotes: [...leading, ...codedNotes, ...trailing] }),
  };
};

const describeCleanDryRun = ({ existing }: StartedRestore): string =>
  `no problems were found${existing ? '' : '; only a restore test can verify permissions and capacity'}`;
