import type { Engine } from '../../contract/manifest.ts';
import { isBlocking } from '../../problems/problem.ts';
import { formatEngine } from '../restore/engine.ts';
import type { Finding } from './findings.ts';
import { upgradeSubject } from './findings.ts';

/**
 * After an engine upgrade, ElastiCache may reject a restore with the new engine. The restore then falls back to the
 * backup's engine. The next backup, which often runs at night, removes that fallback, so the hourly check pages
 * immediately. Pure.
 */

export const isEngineBlocker = (finding: Finding): boolean =>
  isBlocking(finding) && ['versions', 'parameterGroup', 'userGroupEngine'].includes(finding.subject);

interface Upgrade extends Readonly<Record<'from' | 'to', Engine>> {
  /** The findings for a restore that uses the backup's engine. */
  readonly withoutUpgrade: readonly Finding[];
}

/**
 * If the restore can still fall back to the backup's engine, adds a note about that to each finding about the new
 * engine.
 */
export const addFallbackNote = (
  findings: readonly Finding[],
  { from, to, withoutUpgrade }: Upgrade,
): readonly Finding[] =>
  findings.map((finding) =>
    isEngineBlocker(finding) && !withoutUpgrade.some(isEngineBlocker)
      ? {
          ...finding,
          subject: upgradeSubject,
          detail: `The cache was upgraded to ${formatEngine(to)}. ${finding.detail}. A restore therefore falls back to ${formatEngine(from)}, and will fail after the next backup`,
        }
      : finding,
  );

/** In a dry run, an upgrade finding is only a warning. */
export const downgradeUpgradeFinding = (finding: Finding): Finding =>
  finding.subject === upgradeSubject ? { ...finding, reason: 'RestoreDiffers' } : finding;
