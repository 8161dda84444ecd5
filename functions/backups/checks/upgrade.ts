import type { Engine } from '../../contract/manifest.ts';
import { isBlocking } from '../../problems/problem.ts';
import { engineText } from '../restore/engine.ts';
import type { Finding } from './findings.ts';

/**
 * After an engine upgrade, ElastiCache may reject a restore with the new engine, and the restore then falls back to the
 * backup's engine. That fallback disappears with the next backup, often at night, so the hourly check pages it
 * immediately. Pure.
 */

export const upgradeSubject = 'upgrade';

export const isAboutEngine = (finding: Finding): boolean =>
  isBlocking(finding) && ['versions', 'parameterGroup'].includes(finding.subject);

interface Upgrade extends Readonly<Record<'from' | 'to', Engine>> {
  /** The findings against a restore with the backup's engine. */
  readonly withoutUpgrade: readonly Finding[];
}

/** Adds to each finding about the new engine that the restore can still fall back, if it can. */
export const addFallbackNote = (found: readonly Finding[], { from, to, withoutUpgrade }: Upgrade): readonly Finding[] =>
  found.map((finding) =>
    isAboutEngine(finding) && !withoutUpgrade.some(isAboutEngine)
      ? {
          ...finding,
          subject: upgradeSubject,
          detail: `The cache was upgraded to ${engineText(to)}. ${finding.detail}. A restore therefore falls back to ${engineText(from)}, and will fail after the next backup`,
        }
      : finding,
  );

/** In a dry run, an upgrade finding is only a warning. */
export const downgradeUpgradeFinding = (finding: Finding): Finding =>
  finding.subject === upgradeSubject ? { ...finding, reason: 'RestoreDiffers' } : finding;
