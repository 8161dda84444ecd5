import type { CallSite } from '../../sandbox/faults.ts';
import type { NodeCondition } from '../simulation/redis/model-redis.ts';
import type { Path, Stage } from '../stage/stage.ts';
import type { AllCaches } from './all-caches.ts';
import type { Mover } from './mover.ts';
import type { Command, SeenPage } from './story.ts';

/** The tools that an act can use in addition to the stage. */
export interface ActTools {
  /** Runs a gdf command as an operator would, and records its output in the story. */
  readonly gdf: (line: string) => Promise<Command>;
  /** Starts a planned restore, and performs the follow-up steps that gdf prints. */
  readonly carryOut: (line: string) => void;
  readonly allCaches: Pick<AllCaches, 'run' | 'moveEach' | 'interruptNext'>;
  readonly mover: Mover;
  /** Records that an act has taken effect, so that no run is expected to work until the returned function is called. */
  readonly hinder: (what: string) => () => void;
  /** The pages so far. */
  readonly pages: readonly SeenPage[];
  /** The default state of the Route 53 control plane, which applies unless an act changes it. */
  readonly route53: 'up' | 'shares-fate';
}

/** An action or fault that a sequence can include. */
export interface Act {
  /** Saved stories refer to the act by this ID, so it never changes. */
  readonly id: string;
  /** Printed in timelines. `@` stands for a Region. */
  readonly description: string;
  /** The relative probability of being drawn. */
  readonly weight: number;
  /**
   * `fault`: a failure. `person`: a well-intentioned operator action, which may be a mistake. `record`: an operator
   * changes the DNS record manually. `routine`: an everyday operation, which must not open an incident.
   */
  readonly by: 'fault' | 'person' | 'record' | 'routine';
  /** It changes our parameters, key or journal in a way that the manual does not advise. */
  readonly tampers?: true;
  /** While it lasts, no run can be expected to work: see "What a failover needs" in docs/safety.md. */
  readonly hinders?: boolean;
  /** Whether it can happen in a configuration. By default it can. */
  readonly fits?: (stage: Pick<Stage, 'config' | 'datastore'>) => boolean;
  /** For a lasting fault, returns the function that ends the fault. */
  readonly begin: (stage: Stage, region: string, means: ActTools) => unknown;
}

const actBy =
  (by: Act['by']) =>
  (weight: number, id: string, description: string, begin: Act['begin']): Act => ({
    weight,
    id,
    description,
    by,
    begin,
  });

export const fault = actBy('fault');
export const person = actBy('person');
export const routine = actBy('routine');

export const tampering = (...acts: readonly Act[]): readonly Act[] => acts.map((act) => ({ ...act, tampers: true }));

/** Runs a gdf command for the stage's datastore or cache, without waiting for it to finish. */
export const typed =
  (command: string, options = ''): Act['begin'] =>
  ({ datastore }, region, { gdf }) =>
    void gdf(`gdf ${command} ${datastore} ${options.replace('@', region)}`.trim());

/** Stores the cache's current password in a Region's secret. A cache with a user group also needs the user name. */
export const storeCredentials = ({ config, datastore, people, caches }: Stage, region: string): void => {
  const user = config.backups?.[datastore]?.restore[region]?.userGroups && { username: 'failover' };
  people.putSecret(region, JSON.stringify({ ...user, password: caches.password }));
};

/** An AWS service fails in one Region. */
export const outageOf = (service: NonNullable<CallSite['service']>, name: string): Act => ({
  ...fault(1, `${service}-fails`, `${name} of @ fails`, ({ faults }, region) =>
    faults.add({ service, region }, { kind: '500-before' }),
  ),
  hinders: true,
});

/**
 * A cache under `backups` does not always have a cluster in a Region, and the model rejects faults for a missing
 * cluster.
 */
export const unlessDeleted = (strike: () => void): void => {
  try {
    strike();
  } catch (error) {
    if (!isAbsent(error)) throw error;
  }
};

/** Partitions a Region from the other members, for one kind of traffic or for all of it. */
export const cutOff =
  (path?: Path) =>
  ({ network, regions }: Stage, region: string): (() => void) => {
    const others = regions.filter((each) => each !== region);
    for (const other of others) network.cut(region, other, path);
    return () => {
      for (const other of others) network.mend(region, other, path);
    };
  };

/** Gives all nodes of a Region's cluster a condition. */
export const ailing =
  (condition: NodeCondition): Act['begin'] =>
  ({ caches }, region) => {
    const nodes = { ...caches.clusterIn(region), nodes: 'all' } as const;
    caches.nemesis.ail(nodes, condition);
    return () => caches.nemesis.cure(nodes, condition);
  };

/** Whether an error is a bug in the search, rather than a rejection by AWS. */
export const isMistake = (error: unknown): boolean =>
  /^(Type|Reference|Range)Error$/.test(String(Reflect.get(Object(error), 'name'))) && !isAbsent(error);

const isAbsent = (error: unknown): boolean => error instanceof RangeError && /^no caches of/.test(error.message);
