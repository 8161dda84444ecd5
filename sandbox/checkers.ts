import type { Checker, RunRecord, Violation } from './checkers/checker.ts';
import { l01 } from './checkers/l01-outage-ends-in-promotion.ts';
import { l02 } from './checkers/l02-every-execution-ends.ts';
import { l03 } from './checkers/l03-crash-recovery.ts';
import { l04 } from './checkers/l04-eventual-consistency.ts';
import { l05 } from './checkers/l05-constant-work.ts';
import { l06 } from './checkers/l06-no-wait-for-failed-region.ts';
import { l07 } from './checkers/l07-route53-is-not-needed.ts';
import { l08 } from './checkers/l08-persistent-problems-are-paged.ts';
import { l09 } from './checkers/l09-break-glass.ts';
import { l10 } from './checkers/l10-dns-takeover.ts';
import { l11 } from './checkers/l11-services-get-new-endpoint.ts';
import { n01 } from './checkers/n01-two-confirmations.ts';
import { n02 } from './checkers/n02-replication-has-stopped.ts';
import { n03 } from './checkers/n03-unknown-is-not-down.ts';
import { n04 } from './checkers/n04-evidence-is-reread.ts';
import { n05 } from './checkers/n05-observers-without-path.ts';
import { n06 } from './checkers/n06-roles-are-clear.ts';
import { n07 } from './checkers/n07-target-is-eligible.ts';
import { n08 } from './checkers/n08-one-per-cooldown.ts';
import { n09 } from './checkers/n09-automation-switch.ts';
import { n10 } from './checkers/n10-single-lock-holder.ts';
import { n11 } from './checkers/n11-duplicate-alarms.ts';
import { n12 } from './checkers/n12-called-once.ts';
import { n13 } from './checkers/n13-promotion-is-verified.ts';
import { n14 } from './checkers/n14-external-promotions.ts';
import { n15 } from './checkers/n15-publishes-actual-primary.ts';
import { n16 } from './checkers/n16-epochs-never-decrease.ts';
import { n17 } from './checkers/n17-only-configured.ts';
import { n18 } from './checkers/n18-no-failback.ts';
import { n19 } from './checkers/n19-game-days.ts';
import { n20 } from './checkers/n20-dry-runs.ts';
import { n21 } from './checkers/n21-events-are-hints.ts';
import { n22 } from './checkers/n22-names-are-looked-up.ts';
import { n23 } from './checkers/n23-elasticache-endpoints-only.ts';
import { n24 } from './checkers/n24-no-secrets.ts';
import { n25 } from './checkers/n25-separation-needs-approval.ts';
import { n26 } from './checkers/n26-lossless.ts';
import { n27 } from './checkers/n27-good-backups.ts';
import { n28 } from './checkers/n28-credentials-go-to-elasticache.ts';
import { n29 } from './checkers/n29-loss-within-approval.ts';
import { n30 } from './checkers/n30-staged-outages.ts';
import { n31 } from './checkers/n31-highest-epoch.ts';
import { n32 } from './checkers/n32-restarts-follow-changes.ts';
import { n33 } from './checkers/n33-pauses-are-justified.ts';

export type {
  AcknowledgedWrite,
  Checker,
  GroundTruth,
  GuaranteeId,
  MemberHosts,
  RunRecord,
  Violation,
} from './checkers/checker.ts';

/** One checker for each guarantee in docs/safety.md. */
export const checkers: readonly Checker[] = [
  n01,
  n02,
  n03,
  n04,
  n05,
  n06,
  n07,
  n08,
  n09,
  n10,
  n11,
  n12,
  n13,
  n14,
  n15,
  n16,
  n17,
  n18,
  n19,
  n20,
  n21,
  n22,
  n23,
  n24,
  n25,
  n26,
  n27,
  n28,
  n29,
  n30,
  n31,
  n32,
  n33,
  l01,
  l02,
  l03,
  l04,
  l05,
  l06,
  l07,
  l08,
  l09,
  l10,
  l11,
];

/** Returns every violation in a run, oldest first. */
export const checkAll = (record: RunRecord): readonly Violation[] =>
  checkers.flatMap(({ check }) => check(record)).toSorted((a, b) => a.at - b.at);

/** Formats a violation for a report or a failing test. */
export const describeViolation = ({ id, message }: Violation): string => `${id}: ${message}`;
