import type { Engine } from '../../contract/manifest.ts';
import { isBlocking } from '../../problems/problem.ts';
import { engineText } from '../restore/engine.ts';
import type { Finding } from './findings.ts';

/**
 * After an upgrade of the engine, a restore may be refused for the new one, and fall back on that of the backup. That ends
 * with the next backup, often at night. So the hourly check pages it at once. All of this file is pure.
 */

export const upgradeSubject = 'upgrade';

export const isAboutEngine = (finding: Finding): boolean =>
  isBlocking(finding) && ['versions', 'parameterGroup'].includes(finding.subject);

interface Upgrade extends Readonly<Record<'from' | 'to', Engine>> {
  /** What speaks against a restore with the engine of the backup. */
  readonly withoutUpgrade: readonly Finding[];
}

/** Says of a finding about the new engine that the restore can still fall back, if it can. */
export const afterUpgrade = (found: readonly Finding[], { from, to, withoutUpgrade }: Upgrade): readonly Finding[] =>
  found.map((finding) =>
    isAboutEngine(finding) && !withoutUpgrade.some(isAboutEngine)
      ? {
          ...finding,
          subject: upgradeSubject,
          detail: `The cache was upgraded to ${engineText(to)}. ${finding.detail}. So a restore goes back to ${engineText(from)}, and fails after the next backup`,
        }
      : finding,
  );

/** In a dry run, that finding is only a warning. */
export const beforeNextBackup = (finding: Finding): Finding =>
  finding.subject === upgradeSubject ? { ...finding, reason: 'RestoreDiffers' } : finding;
