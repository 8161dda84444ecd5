import type { World } from './play.ts';
import type { Sequence } from './sequence.ts';

/**
 * Fixed bugs that `npm run explore` found, each with the shortest sequence that reproduced it. None may produce a
 * finding, whatever its class.
 */
export const found: readonly {
  readonly fault: string;
  readonly profile: World['profile'];
  /** @default two */
  readonly shape?: World['shape'];
  readonly sequence: Sequence;
  /** Findings that the story's class allows, and that have nothing to do with the bug. */
  readonly allowed?: readonly string[];
}[] = [
  {
    fault: 'A security group blocks only the functions, and pages and gdf state that clients cannot write.',
    profile: 'economy',
    shape: 'default',
    sequence: {
      automation: 'approve',
      lastsMinutes: 12,
      onCall: 'approves',
      steps: [{ act: 'lockout', region: 0, after: 'the beginning', seconds: 0, minutes: 0 }],
    },
  },
  {
    fault: 'A Region whose automation switch is off advises a failover while all clients can write to the new primary.',
    profile: 'fast',
    shape: 'three',
    sequence: {
      automation: 'auto',
      lastsMinutes: 3,
      steps: [
        { act: 'region-down', region: 0, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'switch-off', region: 2, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'cache-down', region: 2, after: 'it was published', seconds: 0, minutes: 5 },
      ],
    },
  },
  {
    fault: 'Only replication is broken, but a run that did not attempt a write reports that clients cannot write.',
    profile: 'fast',
    sequence: {
      automation: 'auto',
      lastsMinutes: 3,
      steps: [
        { act: 'rehearse-failover', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        {
          act: 'replication-partition',
          region: 0,
          after: 'it was published',
          seconds: 90,
          minutes: 2,
        },
        { act: 'ssm-fails', region: 0, after: 'the beginning', seconds: 0, minutes: 10 },
      ],
    },
  },
  {
    fault: 'An older record for the same primary is restored and never corrected.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 80,
      steps: [
        { act: 'switch-off', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        {
          act: 'endpoint-copied',
          region: 0,
          after: 'a promoted Region takes writes',
          seconds: 600,
          minutes: 0,
        },
        {
          act: 'start-offered-run',
          region: 0,
          after: 'a promoted Region takes writes',
          seconds: 180,
          minutes: 0,
        },
      ],
    },
  },
  {
    fault:
      'After a manual promotion with automation off, a page reports that the DNS update is pending, but none reports that it completed.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 3,
      steps: [
        {
          act: 'rehearse-failover',
          region: 1,
          after: 'a promoted Region takes writes',
          seconds: 180,
          minutes: 0,
        },
        { act: 'switch-off', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
      ],
    },
  },
  {
    fault: 'A Region with an open difference goes down and recovers, and the difference is never reported as resolved.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 15,
      steps: [
        { act: 'region-down', region: 1, after: 'it was published', seconds: 600, minutes: 0 },
        { act: 'ssm-fails', region: 1, after: 'a page came', seconds: 120, minutes: 10 },
      ],
    },
  },
  {
    fault: 'Reconcile pages a journal failure, but never reports it as resolved.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 15,
      steps: [
        {
          act: 'endpoint-deleted',
          region: 1,
          after: 'a promoted Region takes writes',
          seconds: 180,
          minutes: 0,
        },
        {
          act: 'endpoint-deleted',
          region: 0,
          after: 'a promoted Region takes writes',
          seconds: 0,
          minutes: 0,
        },
        { act: 'dynamodb-fails', region: 0, after: 'the beginning', seconds: 0, minutes: 0 },
      ],
    },
  },
  {
    fault:
      'An operator declines an approval request after the outage has ended, and the next page reports that clients cannot write.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      lastsMinutes: 3,
      steps: [
        { act: 'decline', region: 1, after: 'a promotion was called', seconds: 900, minutes: 0 },
        { act: 'region-down', region: 0, after: 'a promoted Region takes writes', seconds: 90, minutes: 10 },
      ],
    },
  },
  {
    fault: 'The new primary is about to be published, but a page advises correcting the endpoint.',
    profile: 'fast',
    sequence: {
      automation: 'approve',
      lastsMinutes: 3,
      steps: [
        { act: 'dynamodb-fails', region: 1, after: 'it was published', seconds: 90, minutes: 0 },
        {
          act: 'start-offered-run',
          region: 1,
          after: 'a promoted Region takes writes',
          seconds: 60,
          minutes: 0,
        },
        { act: 'cache-hangs', region: 0, after: 'a promoted Region takes writes', seconds: 0, minutes: 5 },
      ],
    },
  },
  {
    fault:
      'The new primary becomes unreachable after its promotion while the old one accepts writes, and a page understates the loss.',
    profile: 'fast',
    sequence: {
      automation: 'auto',
      lastsMinutes: 3,
      steps: [
        { act: 'region-down', region: 0, after: 'a promoted Region takes writes', seconds: 90, minutes: 5 },
        {
          act: 'rehearse-failover',
          region: 1,
          after: 'a promoted Region takes writes',
          seconds: 600,
          minutes: 0,
        },
        { act: 'region-down', region: 1, after: 'it was published', seconds: 180, minutes: 10 },
      ],
    },
  },
  {
    fault: 'Approval is requested again when an outage recurs, and the outage is never reported as resolved.',
    profile: 'fast',
    sequence: {
      automation: 'approve',
      lastsMinutes: 15,
      steps: [
        {
          act: 'start-offered-run',
          region: 0,
          after: 'the beginning',
          seconds: 180,
          minutes: 0,
        },
        { act: 'partition', region: 1, after: 'the beginning', seconds: 1, minutes: 5 },
        { act: 'cache-down', region: 0, after: 'a page came', seconds: 600, minutes: 2 },
        {
          act: 'switch-removed',
          region: 0,
          after: 'a promotion was called',
          seconds: 900,
          minutes: 0,
        },
      ],
    },
  },
  {
    fault: "The primary Region's API fails, and its pages report that clients cannot write.",
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 3,
      steps: [
        { act: 'elasticache-fails', region: 0, after: 'a page came', seconds: 120, minutes: 0 },
        { act: 'endpoint-deleted', region: 0, after: 'it was published', seconds: 900, minutes: 0 },
      ],
    },
  },
  {
    fault: 'An approved promotion is in progress, but a page reports that the run was held.',
    profile: 'fast',
    sequence: {
      automation: 'approve',
      lastsMinutes: 15,
      steps: [
        { act: 'cache-down', region: 0, after: 'the beginning', seconds: 180, minutes: 0 },
        { act: 'endpoint-deleted', region: 1, after: 'a page came', seconds: 1, minutes: 0 },
        { act: 'approve', region: 1, after: 'a promotion was called', seconds: 5, minutes: 0 },
      ],
    },
  },
  {
    fault: 'The new primary cannot publish itself, but its pages report that clients can write.',
    profile: 'fast',
    sequence: {
      automation: 'approve',
      lastsMinutes: 15,
      steps: [
        { act: 'ssm-fails', region: 1, after: 'it was published', seconds: 20, minutes: 0 },
        { act: 'promote-in-console', region: 1, after: 'a page came', seconds: 120, minutes: 0 },
      ],
    },
  },
  {
    fault: 'A demoted node returns READONLY, but a page reports that it accepts writes.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      lastsMinutes: 3,
      steps: [
        { act: 'promote-in-console', region: 1, after: 'the beginning', seconds: 60, minutes: 0 },
        { act: 'region-down', region: 1, after: 'a promotion was called', seconds: 90, minutes: 5 },
        {
          act: 'start-offered-run',
          region: 0,
          after: 'a promoted Region takes writes',
          seconds: 120,
          minutes: 0,
        },
      ],
    },
  },
  {
    fault: 'The new primary goes down, and a Region that never copied its endpoint reports that clients can write.',
    profile: 'economy',
    shape: 'three',
    sequence: {
      automation: 'auto',
      lastsMinutes: 3,
      steps: [
        { act: 'region-down', region: 2, after: 'a page came', seconds: 180, minutes: 10 },
        {
          act: 'switch-observe',
          region: 0,
          after: 'the beginning',
          seconds: 0,
          minutes: 0,
        },
        { act: 'start-switchover', region: 2, after: 'it was published', seconds: 60, minutes: 0 },
      ],
    },
  },
  {
    fault: 'An operator approves a promotion that has already happened, and a page advises overriding a guard.',
    profile: 'fast',
    sequence: {
      automation: 'approve',
      lastsMinutes: 3,
      steps: [
        { act: 'rehearse-failover', region: 1, after: 'a page came', seconds: 0, minutes: 0 },
        { act: 'approve', region: 1, after: 'a promoted Region takes writes', seconds: 60, minutes: 0 },
        { act: 'region-down', region: 0, after: 'the beginning', seconds: 0, minutes: 5 },
      ],
    },
  },
  {
    fault:
      'The parameter of the new primary is unreadable for a while, and pages wrongly say that clients cannot write.',
    profile: 'fast',
    sequence: {
      automation: 'approve',
      lastsMinutes: 3,
      steps: [
        { act: 'promote-in-console', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'ssm-fails', region: 1, after: 'the beginning', seconds: 600, minutes: 10 },
        {
          act: 'switch-observe',
          region: 0,
          after: 'the beginning',
          seconds: 0,
          minutes: 0,
        },
      ],
    },
  },
  {
    fault:
      'A Region that was just promoted manually mistakes its own writes for replicated data, and reports that clients can write.',
    profile: 'fast',
    sequence: {
      automation: 'auto',
      lastsMinutes: 3,
      steps: [
        { act: 'acknowledgement-invalid', region: 1, after: 'the beginning', seconds: 900, minutes: 0 },
        {
          act: 'start-dry-run',
          region: 1,
          after: 'a promoted Region takes writes',
          seconds: 0,
          minutes: 0,
        },
        {
          act: 'datastore-modifying',
          region: 1,
          after: 'a promotion was called',
          seconds: 0,
          minutes: 0,
        },
        { act: 'cache-hangs', region: 0, after: 'a promotion was called', seconds: 1, minutes: 5 },
        { act: 'promote-in-console', region: 1, after: 'a page came', seconds: 180, minutes: 0 },
      ],
    },
  },
  {
    fault: 'The new primary goes down as a switchover finishes, but the page reports that clients can write.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 3,
      steps: [
        { act: 'start-switchover', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'cache-down', region: 1, after: 'it was published', seconds: 0, minutes: 5 },
      ],
    },
  },
  {
    fault: 'ElastiCache rejects promotions, and the same page is sent every two minutes.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 20,
      steps: [
        {
          act: 'promotions-rejected',
          region: 0,
          after: 'the beginning',
          seconds: 0,
          minutes: 0,
        },
        { act: 'region-down', region: 0, after: 'the beginning', seconds: 1, minutes: 0 },
      ],
    },
  },
  {
    fault:
      'The promotion completes after the run has timed out, and the page says "OK" as if there had been no failover.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 15,
      steps: [
        { act: 'promotions-slow', region: 0, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'region-down', region: 0, after: 'the beginning', seconds: 1, minutes: 0 },
      ],
    },
  },
  {
    fault: 'The new primary goes down a few minutes after a failover, and that failover is reported again.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 11,
      steps: [
        { act: 'region-down', region: 0, after: 'the beginning', seconds: 1, minutes: 0 },
        { act: 'cache-down', region: 1, after: 'it was published', seconds: 180, minutes: 9 },
      ],
    },
  },
  {
    fault: "A new primary's parameter is deleted, and its failover is reported again hours later.",
    profile: 'economy',
    sequence: {
      automation: 'auto',
      steps: [
        { act: 'switch-off', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'dynamodb-fails', region: 0, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'endpoint-deleted', region: 1, after: 'it was published', seconds: 120, minutes: 0 },
        { act: 'rehearse-failover', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
      ],
      lastsMinutes: 15,
    },
  },
  {
    fault:
      'Every minute, Reconcile takes the claim from a run that is waiting for approval, so approval is requested repeatedly.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      steps: [
        { act: 'cache-hangs', region: 0, after: 'it was published', seconds: 5, minutes: 0 },
        {
          act: 'endpoint-typo',
          region: 0,
          after: 'a promoted Region takes writes',
          seconds: 120,
          minutes: 0,
        },
      ],
      lastsMinutes: 11,
    },
  },
  {
    fault: 'The pass that publishes an emptied primary also pages that clients cannot write.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      steps: [
        {
          act: 'journal-loses-reconcile',
          region: 1,
          after: 'a promoted Region takes writes',
          seconds: 20,
          minutes: 5,
        },
        { act: 'region-down', region: 0, after: 'the beginning', seconds: 120, minutes: 0 },
        {
          act: 'cache-restarts-empty',
          region: 1,
          after: 'a promoted Region takes writes',
          seconds: 0,
          minutes: 2,
        },
      ],
      lastsMinutes: 18,
    },
  },
  {
    fault:
      'A Region that ElastiCache reports as a secondary pages "Clients cannot write" while its nodes accept writes.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      steps: [
        { act: 'endpoint-deleted', region: 0, after: 'the beginning', seconds: 120, minutes: 0 },
        { act: 'cache-hangs', region: 1, after: 'the beginning', seconds: 20, minutes: 10 },
        { act: 'rehearse-failover', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
      ],
      lastsMinutes: 6,
    },
  },
  {
    fault: 'A Region with a stale parameter and no ElastiCache API says that clients cannot write.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      steps: [
        { act: 'promote-in-console', region: 1, after: 'the beginning', seconds: 60, minutes: 0 },
        { act: 'rehearse-failover', region: 0, after: 'the beginning', seconds: 600, minutes: 0 },
        { act: 'switch-off', region: 0, after: 'the beginning', seconds: 1, minutes: 0 },
        { act: 'elasticache-fails', region: 0, after: 'the beginning', seconds: 300, minutes: 10 },
      ],
      lastsMinutes: 3,
    },
  },
  {
    fault: 'A primary Region that cannot read anything mistakes its own API failure for a cache outage.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      steps: [
        {
          act: 'partition',
          region: 1,
          after: 'it was published',
          seconds: 180,
          minutes: 0,
        },
        { act: 'elasticache-fails', region: 0, after: 'it was published', seconds: 180, minutes: 10 },
        { act: 'ssm-fails', region: 0, after: 'the beginning', seconds: 1, minutes: 0 },
      ],
      lastsMinutes: 8,
    },
  },
  {
    fault: "A typo in a secondary Region's parameter is paged as an unresponsive primary.",
    profile: 'economy',
    sequence: {
      automation: 'approve',
      steps: [
        { act: 'decline', region: 0, after: 'a promoted Region takes writes', seconds: 60, minutes: 0 },
        { act: 'start-switchover', region: 0, after: 'it was published', seconds: 60, minutes: 0 },
        { act: 'switch-off-everywhere', region: 0, after: 'the beginning', seconds: 300, minutes: 0 },
        {
          act: 'endpoint-typo',
          region: 1,
          after: 'a promotion was called',
          seconds: 90,
          minutes: 0,
        },
        {
          act: 'replication-partition',
          region: 1,
          after: 'a promotion was called',
          seconds: 120,
          minutes: 10,
        },
      ],
      lastsMinutes: 3,
    },
  },
  {
    fault: 'The journal fails for three minutes and a run pages HELP, but no page reports the recovery.',
    profile: 'economy',
    shape: 'three',
    sequence: {
      automation: 'auto',
      steps: [
        { act: 'dynamodb-fails', region: 2, after: 'the beginning', seconds: 600, minutes: 5 },
        { act: 'region-down', region: 0, after: 'the beginning', seconds: 300, minutes: 5 },
      ],
      lastsMinutes: 3,
    },
  },
  {
    fault: "The primary Region's parameter is deleted, the only copy has a typo, and neither is ever repaired.",
    profile: 'economy',
    sequence: {
      automation: 'approve',
      steps: [
        {
          act: 'endpoint-typo',
          region: 1,
          after: 'the beginning',
          seconds: 0,
          minutes: 0,
        },
        { act: 'endpoint-deleted', region: 0, after: 'the beginning', seconds: 0, minutes: 0 },
      ],
      lastsMinutes: 3,
    },
  },
  {
    fault: 'A new primary is lost before its first heartbeat, and the reported loss counts from before the switchover.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      steps: [
        { act: 'start-switchover', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'region-down', region: 1, after: 'the beginning', seconds: 120, minutes: 10 },
      ],
      lastsMinutes: 15,
    },
  },
  {
    fault:
      'A run republishes the old primary during a cutover, so the new primary has to wait for the change to finish.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      steps: [
        { act: 'start-run', region: 0, after: 'a promotion was called', seconds: 300, minutes: 0 },
        {
          act: 'start-offered-run',
          region: 1,
          after: 'the beginning',
          seconds: 0,
          minutes: 0,
        },
        {
          act: 'rehearse-failover',
          region: 1,
          after: 'a promotion was called',
          seconds: 300,
          minutes: 0,
        },
      ],
      lastsMinutes: 3,
    },
  },
  {
    fault:
      'A standby that cannot perform test writes reports that clients can write, a minute after replication stopped.',
    profile: 'economy',
    shape: 'default',
    sequence: {
      automation: 'approve',
      steps: [
        { act: 'cache-down', region: 0, after: 'the beginning', seconds: 120, minutes: 0 },
        { act: 'ssm-fails', region: 1, after: 'the beginning', seconds: 0, minutes: 5 },
      ],
      lastsMinutes: 3,
    },
  },
  {
    fault: 'A stale secret in the standby is paged as an outage of the healthy primary.',
    profile: 'economy',
    shape: 'secret',
    sequence: {
      automation: 'approve',
      steps: [{ act: 'secret-stale', region: 1, after: 'the beginning', seconds: 0, minutes: 0 }],
      lastsMinutes: 8,
    },
  },
  {
    fault: 'An open incident for a stale secret masks a Region outage.',
    profile: 'economy',
    shape: 'secret',
    sequence: {
      automation: 'approve',
      before: [
        {
          steps: [
            {
              act: 'secret-stale',
              region: 1,
              after: 'the beginning',
              seconds: 0,
              minutes: 'lasting',
            },
          ],
          lastsMinutes: 3,
        },
      ],
      steps: [{ act: 'region-down', region: 0, after: 'the beginning', seconds: 0, minutes: 0 }],
      lastsMinutes: 8,
    },
  },
  {
    fault: 'After a standby with a large lag is promoted, a page reports only the last writes as lost.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      steps: [
        { act: 'replication-partition', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'promote-in-console', region: 1, after: 'the beginning', seconds: 300, minutes: 0 },
      ],
      lastsMinutes: 5,
    },
  },
  {
    fault:
      'The judge blames a failover for all keys of a promoted cache that fails seconds later, although DATA LOST was paged.',
    profile: 'economy',
    shape: 'secret',
    sequence: {
      automation: 'auto',
      steps: [
        { act: 'region-down', of: 'sessions', region: 0, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'cache-down', of: 'sessions', region: 1, after: 'it was published', seconds: 5, minutes: 0 },
      ],
      lastsMinutes: 20,
      before: [
        {
          steps: [
            {
              act: 'region-down-nodes-replaced',
              of: 'sessions',
              region: 0,
              after: 'the beginning',
              seconds: 0,
              minutes: 0,
            },
          ],
          lastsMinutes: 20,
          onCall: 'follows',
        },
      ],
    },
  },
  {
    fault:
      'The key points to a cluster that was separated in the console. It is never overwritten, and no page warns about the writes to that cluster.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      steps: [
        { act: 'separate-in-console', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'key-high-epoch', region: 1, after: 'the beginning', seconds: 300, minutes: 0 },
      ],
      lastsMinutes: 10,
      onCall: 'follows',
    },
  },
  {
    fault:
      'While the primary is down, no page reports that clients that follow the key are writing to an unpublished separated cluster.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      steps: [
        { act: 'separate-in-console', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'region-down', region: 0, after: 'the beginning', seconds: 200, minutes: 8 },
        { act: 'key-high-epoch', region: 1, after: 'the beginning', seconds: 300, minutes: 0 },
      ],
      lastsMinutes: 14,
      onCall: 'follows',
    },
  },
  {
    fault:
      'A Region that was down mistakes its own old heartbeat for measured lag, and does not mention that the loss may be far smaller.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      steps: [
        {
          act: 'route53-down',
          of: 'sessions',
          region: 1,
          after: 'the beginning',
          seconds: 0,
          minutes: 'lasting',
        },
        { act: 'region-down', of: 'sessions', region: 0, after: 'the beginning', seconds: 0, minutes: 10 },
        {
          act: 'cache-hangs',
          of: 'sessions',
          region: 1,
          after: 'a promotion was called',
          seconds: 300,
          minutes: 10,
        },
      ],
      lastsMinutes: 20,
      onCall: 'approves',
      before: [{ steps: [], lastsMinutes: 5 }],
    },
  },
  {
    fault:
      'An automatic run that stops seconds later blocks the recommended failover, and the operator is told to wait for that run.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      steps: [
        { act: 'heartbeat-invalid', region: 0, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'region-down', region: 0, after: 'the beginning', seconds: 2, minutes: 0 },
      ],
      lastsMinutes: 20,
      onCall: 'follows',
    },
  },
  {
    fault:
      'A run publishes a console promotion that happened after replication stopped, and no page reports the lost writes.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      onCall: 'follows',
      lastsMinutes: 8,
      steps: [
        { act: 'replication-partition', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'pause', region: 0, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'promote-in-console', region: 1, after: 'the beginning', seconds: 600, minutes: 0 },
      ],
    },
  },
  {
    fault:
      'A run that cannot read the roles says that clients are served, although the highest epoch points them to a secondary.',
    profile: 'economy',
    shape: 'default',
    sequence: {
      automation: 'auto',
      onCall: 'follows',
      lastsMinutes: 4,
      steps: [
        { act: 'promotions-reverted', region: 0, after: 'the beginning', seconds: 0, minutes: 5 },
        { act: 'rehearse-failover', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'cache-down', region: 0, after: 'the beginning', seconds: 120, minutes: 2 },
        { act: 'elasticache-fails', region: 0, after: 'the beginning', seconds: 240, minutes: 0 },
        { act: 'rehearse-failover', region: 0, after: 'the beginning', seconds: 300, minutes: 0 },
      ],
    },
  },
  {
    fault:
      'A third Region detects the new primary, but reports that clients can write because the old primary has recovered and accepts writes.',
    profile: 'fast',
    shape: 'three',
    sequence: {
      automation: 'auto',
      onCall: 'follows',
      lastsMinutes: 4,
      deployment: 'blue',
      steps: [
        { act: 'region-down', region: 0, after: 'the beginning', seconds: 0, minutes: 5 },
        { act: 'dynamodb-fails', region: 1, after: 'the beginning', seconds: 120, minutes: 5 },
        { act: 'separate-in-console', region: 2, after: 'the beginning', seconds: 60, minutes: 0 },
        { act: 'switchover', region: 1, after: 'the beginning', seconds: 600, minutes: 0 },
        { act: 'switch-removed', region: 1, after: 'the beginning', seconds: 0, minutes: 5 },
        { act: 'ssm-fails', region: 2, after: 'the beginning', seconds: 600, minutes: 0 },
      ],
    },
  },
  {
    fault:
      'After a promotion is reverted during a network partition, the standby mistakes its own heartbeat for the recovery point.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      onCall: 'follows',
      lastsMinutes: 10,
      steps: [
        { act: 'promotions-reverted', region: 0, after: 'the beginning', seconds: 0, minutes: 4 },
        { act: 'replication-partition', region: 1, after: 'the beginning', seconds: 5, minutes: 0 },
        { act: 'rehearse-failover', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'region-down', region: 0, after: 'the beginning', seconds: 330, minutes: 0 },
      ],
    },
  },
  {
    fault: 'The search counts an edit of the key, seconds after a failover, as part of the outage that has ended.',
    allowed: ['clients follow: not those of the key'],
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 10,
      steps: [
        { act: 'region-down', region: 0, after: 'the beginning', seconds: 0, minutes: 10 },
        { act: 'key-max-epoch', region: 0, after: 'it was published', seconds: 5, minutes: 0 },
      ],
    },
  },
  {
    fault: 'The search counts the loss of the new primary, seconds after a failover, as part of the outage before it.',
    profile: 'economy',
    shape: 'default',
    sequence: {
      automation: 'approve',
      onCall: 'follows',
      lastsMinutes: 20,
      dns: 'none',
      ecsServices: true,
      steps: [
        { act: 'region-down', region: 0, after: 'the beginning', seconds: 0, minutes: 10 },
        { act: 'cache-down', region: 1, after: 'a page came', seconds: 90, minutes: 0 },
        { act: 'ecs-fails', region: 1, after: 'the beginning', seconds: 0, minutes: 2 },
      ],
    },
  },
  {
    fault: 'The checkers count a separated Region as a third member, whose promotion must wait for the API.',
    profile: 'economy',
    shape: 'three',
    sequence: {
      automation: 'auto',
      lastsMinutes: 10,
      steps: [
        { act: 'separate-in-console', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'region-down', region: 0, after: 'the beginning', seconds: 600, minutes: 10 },
      ],
    },
  },
  {
    fault: 'The search blames a failover for the keys that the new primary loses in a restart, seconds later.',
    profile: 'economy',
    shape: 'default',
    sequence: {
      automation: 'auto',
      before: [
        {
          steps: [
            {
              act: 'scale-to-zero',
              of: 'sessions',
              region: 0,
              after: 'the beginning',
              seconds: 0,
              minutes: 0,
            },
          ],
          lastsMinutes: 20,
          onCall: 'approves',
        },
      ],
      steps: [
        { act: 'region-down', of: 'sessions', region: 0, after: 'the beginning', seconds: 0, minutes: 10 },
        {
          act: 'cache-restarts-empty',
          of: 'sessions',
          region: 1,
          after: 'it was published',
          seconds: 0,
          minutes: 2,
        },
      ],
      lastsMinutes: 20,
      onCall: 'follows',
      ecsServices: true,
    },
  },
  {
    fault:
      'A paused Region reports that its services have picked up a replaced host as soon as the new primary becomes unreachable.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      ecsServices: true,
      lastsMinutes: 3,
      steps: [
        { act: 'switchover', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'service-at-capacity', region: 1, after: 'the beginning', seconds: 0, minutes: 10 },
        {
          act: 'switch-off',
          region: 1,
          after: 'the beginning',
          seconds: 120,
          minutes: 0,
        },
        { act: 'promote-in-console', region: 0, after: 'the beginning', seconds: 420, minutes: 0 },
        { act: 'region-down', region: 0, after: 'the beginning', seconds: 960, minutes: 0 },
      ],
    },
  },
  {
    fault: 'A Region that has left its Global Datastore never repairs an edited plain parameter.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      ecsServices: true,
      lastsMinutes: 5,
      steps: [
        { act: 'separate-in-console', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'plain-port-edited', region: 1, after: 'the beginning', seconds: 300, minutes: 0 },
      ],
    },
  },
  {
    fault: 'Clients keep an edited epoch after the key is lost, and the page that resolves the incident omits them.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 8,
      steps: [
        { act: 'switch-off', region: 0, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'key-high-epoch', region: 1, after: 'the beginning', seconds: 5, minutes: 0 },
        { act: 'key-evicted', region: 0, after: 'the beginning', seconds: 400, minutes: 0 },
      ],
    },
  },
  {
    fault: 'A run that waited for its primary through a Regional outage publishes it, although it has been replaced.',
    profile: 'economy',
    shape: 'default',
    sequence: {
      automation: 'approve',
      dns: 'none',
      lastsMinutes: 12,
      onCall: 'follows',
      steps: [
        { act: 'cache-full', region: 0, after: 'the beginning', seconds: 0, minutes: 6 },
        { act: 'start-run', region: 0, after: 'the beginning', seconds: 200, minutes: 0 },
        { act: 'region-down', region: 0, after: 'the beginning', seconds: 330, minutes: 10 },
      ],
    },
  },
];
