import { forgetEverything } from '../scenarios/first-day.ts';
import type { Scenario, Stage } from '../stage/stage.ts';

/** A path from an outage or request to a published primary. Faults are injected at its calls. */
export interface Flow extends Pick<Scenario, 'shape' | 'policy'> {
  /**
   * Starts the flow. It is called again after the fault has healed, as an operator would retry, so it must be safe to
   * repeat.
   */
  readonly begin: (stage: Stage) => Promise<void>;
  /** Whether the flow is complete. @default the Region that takes over is published */
  readonly isDone?: (stage: Stage) => boolean;
  /** Repairs what `network.healAll` does not repair. */
  readonly mend?: (stage: Stage) => void;
}

/** The primary Region goes down. Route 53's control plane stays up, so that each of its calls is made. */
const loseThePrimary = ({ network, primary }: Stage): void => {
  network.route53('up');
  network.blackout(primary);
};

/** The configuration that `gdf init` writes: the primary Region goes down, and an operator approves on request. */
const byDefault: Flow = {
  shape: 'default',
  begin: async (stage) => {
    if (isPublished(stage)) return;
    loseThePrimary(stage);
    approveEveryRequest(stage);
  },
};

const approveEveryRequest = ({ after, people, preferred }: Stage): void => {
  for (let turn = 1; turn <= 12; turn++)
    // There may be no open request at this time.
    after(turn * 30_000, () => people.approve(preferred).catch(() => {}));
};

/** The primary Region goes down, and no person acts. */
const automatic: Flow = {
  begin: async (stage) => {
    if (!isPublished(stage)) loseThePrimary(stage);
  },
};

/**
 * The primary Region goes down, and nobody answers the approval request. An operator starts a run. On the second
 * attempt, the operator uses the request that the first page offers, and a second person approves if that is needed.
 */
const manual: Flow = {
  policy: { automation: 'approve' },
  begin: async (stage) => {
    if (isPublished(stage)) return;
    const { preferred, people, advance, see } = stage;
    const before = see.pages(preferred).length;
    loseThePrimary(stage);
    await advance(90_000);
    const held = see.pages(preferred).findLast(({ detail }) => String(detail?.subject).startsWith('HELD'));
    const offered = /^\{"datastore".*\}$/m.exec(String(held?.detail?.message))?.[0];
    const request = { reason: 'nobody answers', ...JSON.parse(offered ?? '{}'), requestedBy: 'ada' };
    // AWS may reject the call of an operator too. The operator then tries again later.
    await people.start(preferred, request).catch(() => {});
    if (offered === undefined) return;
    await advance(30_000);
    const since = see.pages(preferred).slice(before);
    if (since.some(({ detail }) => String(detail?.message).includes('a different person must approve it')))
      await people.approve(preferred, 'grace');
  },
};

/** Without an outage, an operator promotes the other Region in the console, and `Reconcile` adopts it. */
const reconcile: Flow = {
  begin: async ({ people, preferred, see }) => {
    if (see.writer() !== preferred) await people.promote(preferred);
  },
};

/** The promotion never ends, and operators approve every request. As the last resort, the Region is separated. */
const lastResort: Flow = {
  policy: { separation: 'approve', promotion: 30 },
  begin: async (stage) => {
    if (isPublished(stage)) return;
    const { elasticache } = stage;
    elasticache.behaviour.failoverWhilePrimaryDark = 'sticks';
    elasticache.behaviour.disassociateWhileModifying = 'allowed';
    elasticache.delays.disassociate = 10_000;
    loseThePrimary(stage);
    approveEveryRequest(stage);
  },
};

/** ElastiCache rejects every promotion while the primary is unreachable, so each run ends in `AskForHelp`. */
const help: Flow = {
  begin: async (stage) => {
    stage.elasticache.behaviour.failoverWhilePrimaryDark = 'refused';
    loseThePrimary(stage);
  },
};

/** The caches of the primary go down, but their Region stays up and its APIs answer. */
const caches: Flow = {
  begin: async (stage) => {
    if (!isPublished(stage)) stage.caches.kill(stage.primary);
  },
  mend: ({ caches, primary }) => caches.restart(primary),
};

/** The worlds that have already been reset, identified by their histories. One reset is enough. */
const forgotten = new WeakSet<Stage['history']>();

/** Nothing was ever published: the primary publishes itself, and the other Region copies it. */
const first: Flow = {
  begin: async (stage) => {
    if (forgotten.has(stage.history)) return;
    forgotten.add(stage.history);
    await forgetEverything(stage);
  },
  isDone: ({ see, regions, primary }) =>
    regions.every((region) => see.published(region)?.primaryRegion === primary) &&
    see.record() === see.published(primary)?.primary,
};

/** Operators start a run again if it held or failed, until the flow is complete. */
const startAgain = async (stage: Stage, isDone: () => boolean, start: () => Promise<unknown>): Promise<void> => {
  // AWS may reject the call of an operator too.
  const again = async (): Promise<void> => {
    const isAtWork = stage.see.executions().some(({ status }) => status === 'RUNNING');
    if (!isDone() && !isAtWork) await start().catch(() => {});
  };
  await again();
  for (let turn = 1; turn <= 4; turn++) stage.after(turn * 90_000, again);
};

/** Without an outage, operators start a switchover. */
const switchover: Flow = {
  begin: (stage) =>
    startAgain(
      stage,
      () => isPublished(stage),
      () => stage.people.start(stage.preferred, { mode: 'switchover', requestedBy: 'ada' }),
    ),
};

const isHome = ({ see, primary }: Stage): boolean =>
  see.writer() === primary && see.published(primary)?.primaryRegion === primary;

const wasJudged = ({ see, preferred }: Stage): boolean =>
  see.pages(preferred).some(({ detail }) => String(detail?.subject).startsWith('GAME DAY'));

/** A game day: the primary moves to the other Region and back. If it ends early, an operator fails back. */
const gameDay: Flow = {
  shape: 'game-days',
  begin: (stage) => {
    const { people, preferred, primary } = stage;
    return startAgain(
      stage,
      () => isHome(stage) && wasJudged(stage),
      () =>
        isHome(stage)
          ? people.start(preferred, { soak: 0 }, { workflow: 'game-day' })
          : people.start(primary, { mode: 'switchover' }),
    );
  },
  isDone: (stage) => isHome(stage) && wasJudged(stage),
};

/**
 * An operator backs up a cache, restores it while its Region is healthy, and then moves the clients to the restored
 * cluster.
 */
const restore: Flow = {
  shape: 'backups',
  begin: (stage) => {
    Object.assign(stage.elasticache.delays, { snapshot: 5_000, exportSnapshot: 5_000, createCluster: 5_000 });
    const start = (region: string, workflow: string, more = {}) =>
      stage.people.start(region, { datastore: undefined, cache: 'catalog', ...more }, { workflow });
    return startAgain(
      stage,
      () => hasTold(stage, 'CLIENTS MOVED'),
      () => {
        if (!isBackedUp(stage)) return start(stage.primary, 'backup');
        const isLoaded = stage.see
          .pages(stage.preferred)
          .some(({ detail }) => /Decide which/.test(String(detail?.message)));
        return start(stage.preferred, 'restore', isLoaded ? { existing: true } : {});
      },
    );
  },
  isDone: (stage) => hasTold(stage, 'CLIENTS MOVED'),
};

/** The Region of a cache is lost, and operators restore its backup in the other one. */
const lostCache: Flow = {
  shape: 'backups',
  begin: async (stage) => {
    const { primary, preferred, people, until } = stage;
    Object.assign(stage.elasticache.delays, { snapshot: 5_000, exportSnapshot: 5_000, createCluster: 5_000 });
    const start = (region: string, workflow: string) =>
      people.start(region, { datastore: undefined, cache: 'catalog' }, { workflow });
    if (!isBackedUp(stage)) {
      await start(primary, 'backup');
      await until('the cache is backed up', () => isBackedUp(stage), { within: 5 * 60_000 });
      loseThePrimary(stage);
    }
    await startAgain(
      stage,
      () => isRecordAway(stage),
      () => start(preferred, 'restore'),
    );
  },
  isDone: (stage) => isRecordAway(stage),
};

/** Whether the DNS record of the cache leads to the restored cluster, which comes last. */
const isRecordAway = ({ history }: Stage): boolean =>
  history.entries.some(
    ({ kind, name, detail }) =>
      kind === 'effect' &&
      name === 'route53:ChangeResourceRecordSets' &&
      JSON.stringify(detail?.changes).includes('catalog-usw2'),
  );

const hasTold = ({ see, preferred }: Stage, word: string): boolean =>
  see.pages(preferred).some(({ detail }) => String(detail?.subject).startsWith(word));

/** Whether the backup is complete: its manifest was copied to the other Region. */
const isBackedUp = ({ history }: Stage): boolean =>
  history.entries.some(({ name, detail }) => name === 's3:replicated' && String(detail?.key).endsWith('.json'));

/**
 * All flows. The order matters, because a call that an earlier flow makes is usually not tried again. In `secret` the
 * caches need a password, and in `three` there is a third member.
 */
export const flows = {
  default: byDefault,
  noWitness: { ...byDefault, shape: 'no-witness' },
  automatic,
  manual,
  reconcile,
  ladder: lastResort,
  help,
  caches,
  first,
  switchover,
  gameDay,
  restore,
  lostCache,
  secret: { ...automatic, shape: 'secret' },
  three: { ...automatic, shape: 'three' },
} as const satisfies Readonly<Record<string, Flow>>;

export type FlowName = keyof typeof flows;

/** Whether the Region that takes over publishes itself. */
export const isPublished = ({ see, preferred }: Stage): boolean => {
  const published = see.published(preferred);
  if (published?.primaryRegion !== preferred) return false;
  // A Region that left its Global Datastore accepts writes independently.
  return published.separated === true || see.writer() === preferred;
};
