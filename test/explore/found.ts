import type { World } from './play.ts';
import type { Sequence } from './sequence.ts';

/**
 * Faults that `npm run explore` found, each with the shortest sequence that reproduced it. None may have a finding now.
 */
export const found: readonly {
  readonly fault: string;
  readonly profile: World['profile'];
  /** @default two */
  readonly shape?: World['shape'];
  readonly sequence: Sequence;
}[] = [
  {
    fault: 'A Region whose switch is off tells people to fail over, while the new primary serves everybody.',
    profile: 'fast',
    shape: 'three',
    sequence: {
      automation: 'auto',
      lastsMinutes: 3,
      steps: [
        { act: '@ is dark', region: 0, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'the automation switch for @ is turned off', region: 2, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'the cache of @ is down', region: 2, after: 'it was published', seconds: 0, minutes: 5 },
      ],
    },
  },
  {
    fault: 'Only replication is broken, but a run that tried no write says that nobody can write.',
    profile: 'fast',
    sequence: {
      automation: 'auto',
      lastsMinutes: 3,
      steps: [
        { act: 'two people move the primary to @', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        {
          act: 'replication between @ and others is cut',
          region: 0,
          after: 'it was published',
          seconds: 90,
          minutes: 2,
        },
        { act: 'Parameter Store of @ fails', region: 0, after: 'the beginning', seconds: 0, minutes: 10 },
      ],
    },
  },
  {
    fault: 'An older record of the same primary is restored, and is never corrected.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 80,
      steps: [
        { act: 'the automation switch for @ is turned off', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        {
          act: 'the parameter in @ is restored from another Region',
          region: 0,
          after: 'a promoted Region takes writes',
          seconds: 600,
          minutes: 0,
        },
        {
          act: 'a run is started in @ with the request of its last page',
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
      'People promote by hand while the automation switch is off: they read that the DNS record waits, but never that it was changed.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 3,
      steps: [
        {
          act: 'two people move the primary to @',
          region: 1,
          after: 'a promoted Region takes writes',
          seconds: 180,
          minutes: 0,
        },
        { act: 'the automation switch for @ is turned off', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
      ],
    },
  },
  {
    fault: 'A Region with an open difference goes dark and returns, and people never read that the difference is over.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 15,
      steps: [
        { act: '@ is dark', region: 1, after: 'it was published', seconds: 600, minutes: 0 },
        { act: 'Parameter Store of @ fails', region: 1, after: 'a page came', seconds: 120, minutes: 10 },
      ],
    },
  },
  {
    fault: 'The journal fails and Reconcile pages people, but they never read that the failure is over.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 15,
      steps: [
        {
          act: 'the parameter in @ is deleted',
          region: 1,
          after: 'a promoted Region takes writes',
          seconds: 180,
          minutes: 0,
        },
        {
          act: 'the parameter in @ is deleted',
          region: 0,
          after: 'a promoted Region takes writes',
          seconds: 0,
          minutes: 0,
        },
        { act: 'DynamoDB of @ fails', region: 0, after: 'the beginning', seconds: 0, minutes: 0 },
      ],
    },
  },
  {
    fault: 'People decline a question after the outage has ended, and the next page says that nobody can write.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      lastsMinutes: 3,
      steps: [
        { act: 'somebody declines in @', region: 1, after: 'a promotion was called', seconds: 900, minutes: 0 },
        { act: '@ is dark', region: 0, after: 'a promoted Region takes writes', seconds: 90, minutes: 10 },
      ],
    },
  },
  {
    fault: 'The new primary is about to be published, but a page tells people to correct the endpoint.',
    profile: 'fast',
    sequence: {
      automation: 'approve',
      lastsMinutes: 3,
      steps: [
        { act: 'DynamoDB of @ fails', region: 1, after: 'it was published', seconds: 90, minutes: 0 },
        {
          act: 'a run is started in @ with the request of its last page',
          region: 1,
          after: 'a promoted Region takes writes',
          seconds: 60,
          minutes: 0,
        },
        { act: 'the cache of @ hangs', region: 0, after: 'a promoted Region takes writes', seconds: 0, minutes: 5 },
      ],
    },
  },
  {
    fault:
      'The new primary goes dark after its promotion while the old one takes writes, and a page states too small a loss.',
    profile: 'fast',
    sequence: {
      automation: 'auto',
      lastsMinutes: 3,
      steps: [
        { act: '@ is dark', region: 0, after: 'a promoted Region takes writes', seconds: 90, minutes: 5 },
        {
          act: 'two people move the primary to @',
          region: 1,
          after: 'a promoted Region takes writes',
          seconds: 600,
          minutes: 0,
        },
        { act: '@ is dark', region: 1, after: 'it was published', seconds: 180, minutes: 10 },
      ],
    },
  },
  {
    fault: 'People are asked again when an outage returns, and never read that it is over.',
    profile: 'fast',
    sequence: {
      automation: 'approve',
      lastsMinutes: 15,
      steps: [
        {
          act: 'a run is started in @ with the request of its last page',
          region: 0,
          after: 'the beginning',
          seconds: 180,
          minutes: 0,
        },
        { act: 'no link leads from @ to other Regions', region: 1, after: 'the beginning', seconds: 1, minutes: 5 },
        { act: 'the cache of @ is down', region: 0, after: 'a page came', seconds: 600, minutes: 2 },
        {
          act: 'the automation switch for @ is removed',
          region: 0,
          after: 'a promotion was called',
          seconds: 900,
          minutes: 0,
        },
      ],
    },
  },
  {
    fault: 'The API of the primary Region fails, and its pages say that nobody can write.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 3,
      steps: [
        { act: 'ElastiCache of @ fails', region: 0, after: 'a page came', seconds: 120, minutes: 0 },
        { act: 'the parameter in @ is deleted', region: 0, after: 'it was published', seconds: 900, minutes: 0 },
      ],
    },
  },
  {
    fault: 'People approved and the promotion is under way, but a page says that the run held.',
    profile: 'fast',
    sequence: {
      automation: 'approve',
      lastsMinutes: 15,
      steps: [
        { act: 'the cache of @ is down', region: 0, after: 'the beginning', seconds: 180, minutes: 0 },
        { act: 'the parameter in @ is deleted', region: 1, after: 'a page came', seconds: 1, minutes: 0 },
        { act: 'somebody approves in @', region: 1, after: 'a promotion was called', seconds: 5, minutes: 0 },
      ],
    },
  },
  {
    fault: 'The new primary cannot publish itself, and its pages say that clients are served.',
    profile: 'fast',
    sequence: {
      automation: 'approve',
      lastsMinutes: 15,
      steps: [
        { act: 'Parameter Store of @ fails', region: 1, after: 'it was published', seconds: 20, minutes: 0 },
        { act: '@ is promoted in the console', region: 1, after: 'a page came', seconds: 120, minutes: 0 },
      ],
    },
  },
  {
    fault: 'A node that was demoted answers READONLY, and a page says that it takes writes.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      lastsMinutes: 3,
      steps: [
        { act: '@ is promoted in the console', region: 1, after: 'the beginning', seconds: 60, minutes: 0 },
        { act: '@ is dark', region: 1, after: 'a promotion was called', seconds: 90, minutes: 5 },
        {
          act: 'a run is started in @ with the request of its last page',
          region: 0,
          after: 'a promoted Region takes writes',
          seconds: 120,
          minutes: 0,
        },
      ],
    },
  },
  {
    fault: 'The new primary is lost, and a Region that never followed it says that it serves clients.',
    profile: 'economy',
    shape: 'three',
    sequence: {
      automation: 'auto',
      lastsMinutes: 3,
      steps: [
        { act: '@ is dark', region: 2, after: 'a page came', seconds: 180, minutes: 10 },
        {
          act: 'the automation switch for @ is turned to observe',
          region: 0,
          after: 'the beginning',
          seconds: 0,
          minutes: 0,
        },
        { act: 'a switchover to @ is started', region: 2, after: 'it was published', seconds: 60, minutes: 0 },
      ],
    },
  },
  {
    fault: 'People approve a promotion that has already happened, and a page tells them to override a guard.',
    profile: 'fast',
    sequence: {
      automation: 'approve',
      lastsMinutes: 3,
      steps: [
        { act: 'two people move the primary to @', region: 1, after: 'a page came', seconds: 0, minutes: 0 },
        { act: 'somebody approves in @', region: 1, after: 'a promoted Region takes writes', seconds: 60, minutes: 0 },
        { act: '@ is dark', region: 0, after: 'the beginning', seconds: 0, minutes: 5 },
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
        { act: '@ is promoted in the console', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'Parameter Store of @ fails', region: 1, after: 'the beginning', seconds: 600, minutes: 10 },
        {
          act: 'the automation switch for @ is turned to observe',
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
      'A Region that people just promoted mistakes its own writes for data of the old primary, and says that clients are served.',
    profile: 'fast',
    sequence: {
      automation: 'auto',
      lastsMinutes: 3,
      steps: [
        { act: 'the acknowledgement for @ is no JSON', region: 1, after: 'the beginning', seconds: 900, minutes: 0 },
        {
          act: 'a dry run is started in @',
          region: 1,
          after: 'a promoted Region takes writes',
          seconds: 0,
          minutes: 0,
        },
        {
          act: 'the datastore is shown as modifying',
          region: 1,
          after: 'a promotion was called',
          seconds: 0,
          minutes: 0,
        },
        { act: 'the cache of @ hangs', region: 0, after: 'a promotion was called', seconds: 1, minutes: 5 },
        { act: '@ is promoted in the console', region: 1, after: 'a page came', seconds: 180, minutes: 0 },
      ],
    },
  },
  {
    fault: 'The new primary goes down while a switchover ends, but the page says that clients are served.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 3,
      steps: [
        { act: 'a switchover to @ is started', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'the cache of @ is down', region: 1, after: 'it was published', seconds: 0, minutes: 5 },
      ],
    },
  },
  {
    fault: 'ElastiCache refuses promotions, and people read the same page every other minute.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 20,
      steps: [
        {
          act: 'promotions are refused while the primary is dark',
          region: 0,
          after: 'the beginning',
          seconds: 0,
          minutes: 0,
        },
        { act: '@ is dark', region: 0, after: 'the beginning', seconds: 1, minutes: 0 },
      ],
    },
  },
  {
    fault: 'AWS promotes later than the run waits, and people read "OK", as if nothing had been replaced.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 15,
      steps: [
        { act: 'promotions take seven minutes', region: 0, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: '@ is dark', region: 0, after: 'the beginning', seconds: 1, minutes: 0 },
      ],
    },
  },
  {
    fault: 'The new primary goes down some minutes after a failover, and people read about that failover again.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 11,
      steps: [
        { act: '@ is dark', region: 0, after: 'the beginning', seconds: 1, minutes: 0 },
        { act: 'the cache of @ is down', region: 1, after: 'it was published', seconds: 180, minutes: 9 },
      ],
    },
  },
  {
    fault: 'The parameter of a new primary is deleted, and people read of its failover again, hours later.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      steps: [
        { act: 'the automation switch for @ is turned off', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'DynamoDB of @ fails', region: 0, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'the parameter in @ is deleted', region: 1, after: 'it was published', seconds: 120, minutes: 0 },
        { act: 'two people move the primary to @', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
      ],
      lastsMinutes: 15,
    },
  },
  {
    fault: 'Reconcile takes the claim of a run that asks people, each minute, and they are asked again and again.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      steps: [
        { act: 'the cache of @ hangs', region: 0, after: 'it was published', seconds: 5, minutes: 0 },
        {
          act: 'the host in the parameter in @ gets a typo',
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
    fault: 'The turn that publishes an emptied primary also pages that clients cannot write.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      steps: [
        {
          act: 'the item reconcile of the journal in @ is lost',
          region: 1,
          after: 'a promoted Region takes writes',
          seconds: 20,
          minutes: 5,
        },
        { act: '@ is dark', region: 0, after: 'the beginning', seconds: 120, minutes: 0 },
        {
          act: 'the cache of @ restarts empty',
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
      '"Clients cannot write" comes from a Region that ElastiCache shows as a secondary, while its nodes take writes.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      steps: [
        { act: 'the parameter in @ is deleted', region: 0, after: 'the beginning', seconds: 120, minutes: 0 },
        { act: 'the cache of @ hangs', region: 1, after: 'the beginning', seconds: 20, minutes: 10 },
        { act: 'two people move the primary to @', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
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
        { act: '@ is promoted in the console', region: 1, after: 'the beginning', seconds: 60, minutes: 0 },
        { act: 'two people move the primary to @', region: 0, after: 'the beginning', seconds: 600, minutes: 0 },
        { act: 'the automation switch for @ is turned off', region: 0, after: 'the beginning', seconds: 1, minutes: 0 },
        { act: 'ElastiCache of @ fails', region: 0, after: 'the beginning', seconds: 300, minutes: 10 },
      ],
      lastsMinutes: 3,
    },
  },
  {
    fault: 'A primary Region that can read nothing takes its own failing API for a lost cache.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      steps: [
        {
          act: 'no link leads from @ to other Regions',
          region: 1,
          after: 'it was published',
          seconds: 180,
          minutes: 0,
        },
        { act: 'ElastiCache of @ fails', region: 0, after: 'it was published', seconds: 180, minutes: 10 },
        { act: 'Parameter Store of @ fails', region: 0, after: 'the beginning', seconds: 1, minutes: 0 },
      ],
      lastsMinutes: 8,
    },
  },
  {
    fault: 'A typo in the parameter in a secondary is paged as a primary that is not responding.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      steps: [
        { act: 'somebody declines in @', region: 0, after: 'a promoted Region takes writes', seconds: 60, minutes: 0 },
        { act: 'a switchover to @ is started', region: 0, after: 'it was published', seconds: 60, minutes: 0 },
        { act: 'every switch is turned off', region: 0, after: 'the beginning', seconds: 300, minutes: 0 },
        {
          act: 'the host in the parameter in @ gets a typo',
          region: 1,
          after: 'a promotion was called',
          seconds: 90,
          minutes: 0,
        },
        {
          act: 'replication between @ and others is cut',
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
    fault: 'The journal fails for three minutes, a run pages HELP, and no page says that it is over.',
    profile: 'economy',
    shape: 'three',
    sequence: {
      automation: 'auto',
      steps: [
        { act: 'DynamoDB of @ fails', region: 2, after: 'the beginning', seconds: 600, minutes: 5 },
        { act: '@ is dark', region: 0, after: 'the beginning', seconds: 300, minutes: 5 },
      ],
      lastsMinutes: 3,
    },
  },
  {
    fault: 'The record of the primary is deleted, the only copy has a typo, and neither is ever repaired.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      steps: [
        {
          act: 'the host in the parameter in @ gets a typo',
          region: 1,
          after: 'the beginning',
          seconds: 0,
          minutes: 0,
        },
        { act: 'the parameter in @ is deleted', region: 0, after: 'the beginning', seconds: 0, minutes: 0 },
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
        { act: 'a switchover to @ is started', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: '@ is dark', region: 1, after: 'the beginning', seconds: 120, minutes: 10 },
      ],
      lastsMinutes: 15,
    },
  },
  {
    fault: 'A run publishes the old primary again during a move, and the new one waits for the end of the change.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      steps: [
        { act: 'a run is started in @', region: 0, after: 'a promotion was called', seconds: 300, minutes: 0 },
        {
          act: 'a run is started in @ with the request of its last page',
          region: 1,
          after: 'the beginning',
          seconds: 0,
          minutes: 0,
        },
        {
          act: 'two people move the primary to @',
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
    fault: 'A standby that can make no test write says that clients are served, a minute after the last data.',
    profile: 'economy',
    shape: 'default',
    sequence: {
      automation: 'approve',
      steps: [
        { act: 'the cache of @ is down', region: 0, after: 'the beginning', seconds: 120, minutes: 0 },
        { act: 'Parameter Store of @ fails', region: 1, after: 'the beginning', seconds: 0, minutes: 5 },
      ],
      lastsMinutes: 3,
    },
  },
  {
    fault: 'A lost Region hides behind the open page about a stale secret.',
    profile: 'economy',
    shape: 'secret',
    sequence: {
      automation: 'approve',
      before: [
        {
          steps: [
            {
              act: 'the password is rotated, but not the secret in @',
              region: 1,
              after: 'the beginning',
              seconds: 0,
              minutes: 'lasting',
            },
          ],
          lastsMinutes: 3,
        },
      ],
      steps: [{ act: '@ is dark', region: 0, after: 'the beginning', seconds: 0, minutes: 0 }],
      lastsMinutes: 8,
    },
  },
  {
    fault: 'After the promotion of a standby that is far behind, a page gives up only the last writes.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      steps: [
        { act: 'replication between @ and others is cut', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: '@ is promoted in the console', region: 1, after: 'the beginning', seconds: 300, minutes: 0 },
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
        { act: '@ is dark', of: 'sessions', region: 0, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'the cache of @ is down', of: 'sessions', region: 1, after: 'it was published', seconds: 5, minutes: 0 },
      ],
      lastsMinutes: 20,
      before: [
        {
          steps: [
            {
              act: '@ is dark, and returns with new nodes',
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
      'The key names a cluster that was separated in the console. It is never overruled, and no page warns of the writes there.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      steps: [
        { act: '@ is separated in the console', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'the key gets a high epoch of @', region: 1, after: 'the beginning', seconds: 300, minutes: 0 },
      ],
      lastsMinutes: 10,
      onCall: 'follows',
    },
  },
  {
    fault: 'While the primary is lost, nobody hears that clients of the key write to an unpublished separated cluster.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      steps: [
        { act: '@ is separated in the console', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: '@ is dark', region: 0, after: 'the beginning', seconds: 200, minutes: 8 },
        { act: 'the key gets a high epoch of @', region: 1, after: 'the beginning', seconds: 300, minutes: 0 },
      ],
      lastsMinutes: 14,
      onCall: 'follows',
    },
  },
  {
    fault:
      'A Region that was dark takes its own old heartbeat for a measured lag, and does not say that the loss may be far smaller.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      steps: [
        {
          act: "Route 53's control plane is down",
          of: 'sessions',
          region: 1,
          after: 'the beginning',
          seconds: 0,
          minutes: 'lasting',
        },
        { act: '@ is dark', of: 'sessions', region: 0, after: 'the beginning', seconds: 0, minutes: 10 },
        {
          act: 'the cache of @ hangs',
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
      'An automatic run that stops seconds later turns the advised failover away, and people are told to wait for that run.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      steps: [
        { act: 'the heartbeat in @ gets nonsense', region: 0, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: '@ is dark', region: 0, after: 'the beginning', seconds: 2, minutes: 0 },
      ],
      lastsMinutes: 20,
      onCall: 'follows',
    },
  },
  {
    fault:
      'A run publishes a promotion in the console after replication had stopped, and no page says that writes are lost.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      onCall: 'follows',
      lastsMinutes: 8,
      steps: [
        { act: 'replication between @ and others is cut', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'people pause automation', region: 0, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: '@ is promoted in the console', region: 1, after: 'the beginning', seconds: 600, minutes: 0 },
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
        { act: 'promotions are taken back', region: 0, after: 'the beginning', seconds: 0, minutes: 5 },
        { act: 'two people move the primary to @', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'the cache of @ is down', region: 0, after: 'the beginning', seconds: 120, minutes: 2 },
        { act: 'ElastiCache of @ fails', region: 0, after: 'the beginning', seconds: 240, minutes: 0 },
        { act: 'two people move the primary to @', region: 0, after: 'the beginning', seconds: 300, minutes: 0 },
      ],
    },
  },
  {
    fault:
      'A third Region sees the new primary, and says that clients are served because the old one is back and takes writes.',
    profile: 'fast',
    shape: 'three',
    sequence: {
      automation: 'auto',
      onCall: 'follows',
      lastsMinutes: 4,
      deployment: 'blue',
      steps: [
        { act: '@ is dark', region: 0, after: 'the beginning', seconds: 0, minutes: 5 },
        { act: 'DynamoDB of @ fails', region: 1, after: 'the beginning', seconds: 120, minutes: 5 },
        { act: '@ is separated in the console', region: 2, after: 'the beginning', seconds: 60, minutes: 0 },
        { act: 'people switch over to @', region: 1, after: 'the beginning', seconds: 600, minutes: 0 },
        { act: 'the automation switch for @ is removed', region: 1, after: 'the beginning', seconds: 0, minutes: 5 },
        { act: 'Parameter Store of @ fails', region: 2, after: 'the beginning', seconds: 600, minutes: 0 },
      ],
    },
  },
  {
    fault:
      'After a promotion was taken back behind a cut link, the standby takes its own heartbeat for the recovery point.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      onCall: 'follows',
      lastsMinutes: 10,
      steps: [
        { act: 'promotions are taken back', region: 0, after: 'the beginning', seconds: 0, minutes: 4 },
        { act: 'replication between @ and others is cut', region: 1, after: 'the beginning', seconds: 5, minutes: 0 },
        { act: 'two people move the primary to @', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: '@ is dark', region: 0, after: 'the beginning', seconds: 330, minutes: 0 },
      ],
    },
  },
  {
    fault: 'The search counts an edit of the key, seconds after a failover, as part of the outage that has ended.',
    profile: 'economy',
    sequence: {
      automation: 'auto',
      lastsMinutes: 10,
      steps: [
        { act: '@ is dark', region: 0, after: 'the beginning', seconds: 0, minutes: 10 },
        { act: 'the key gets the last epoch of @', region: 0, after: 'it was published', seconds: 5, minutes: 0 },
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
        { act: '@ is dark', region: 0, after: 'the beginning', seconds: 0, minutes: 10 },
        { act: 'the cache of @ is down', region: 1, after: 'a page came', seconds: 90, minutes: 0 },
        { act: 'ECS of @ fails', region: 1, after: 'the beginning', seconds: 0, minutes: 2 },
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
        { act: '@ is separated in the console', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: '@ is dark', region: 0, after: 'the beginning', seconds: 600, minutes: 10 },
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
              act: 'the service in @ is scaled to zero',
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
        { act: '@ is dark', of: 'sessions', region: 0, after: 'the beginning', seconds: 0, minutes: 10 },
        {
          act: 'the cache of @ restarts empty',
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
    fault: 'A paused Region says that its services follow a replaced host, as soon as the new primary goes dark.',
    profile: 'economy',
    sequence: {
      automation: 'approve',
      ecsServices: true,
      lastsMinutes: 3,
      steps: [
        { act: 'people switch over to @', region: 1, after: 'the beginning', seconds: 0, minutes: 0 },
        { act: 'the service in @ has no room for a task', region: 1, after: 'the beginning', seconds: 0, minutes: 10 },
        {
          act: 'the automation switch for @ is turned off',
          region: 1,
          after: 'the beginning',
          seconds: 120,
          minutes: 0,
        },
        { act: '@ is promoted in the console', region: 0, after: 'the beginning', seconds: 420, minutes: 0 },
        { act: '@ is dark', region: 0, after: 'the beginning', seconds: 960, minutes: 0 },
      ],
    },
  },
];
