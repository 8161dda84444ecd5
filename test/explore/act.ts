import type { CallSite } from '../../sandbox/faults.ts';
import type { Stage } from '../stage/stage.ts';
import type { AllCaches } from './all-caches.ts';
import type { Command, SeenPage } from './story.ts';

/** What an act can use besides the stage. */
export interface Means {
  /** Runs a command of gdf as a person would. The story keeps what the person reads. */
  readonly gdf: (line: string) => Promise<Command>;
  /** Begins a restore on purpose, and takes the further steps that gdf names. */
  readonly carryOut: (line: string) => void;
  readonly allCaches: Pick<AllCaches, 'run' | 'interruptNext'>;
  /** Notes that an act has struck, so that no run can work until the returned function is called. */
  readonly hinder: (what: string) => () => void;
  /** The pages so far. */
  readonly pages: readonly SeenPage[];
  /** The state of Route 53's control plane while no act changes it. */
  readonly route53: 'up' | 'shares-fate';
}

/** Something that can happen in a sequence. In its name, `@` stands for a Region. */
export interface Act {
  readonly name: string;
  /** The relative probability of being drawn. */
  readonly weight: number;
  /**
   * `fault`: a failure. `person`: a well-meant action, which may be wrong. `record`: a person changes the DNS record by
   * hand. `routine`: what people do in any week, and what must wake nobody.
   */
  readonly by: 'fault' | 'person' | 'record' | 'routine';
  /** While it lasts, no run can be expected to work: see "What a failover needs" in docs/safety.md. */
  readonly hinders?: boolean;
  /** Whether it can happen in a configuration. By default it can. */
  readonly fits?: (stage: Pick<Stage, 'config' | 'datastore'>) => boolean;
  /** For a lasting fault, returns the function that ends the fault. */
  readonly begin: (stage: Stage, region: string, means: Means) => unknown;
}

const actBy =
  (by: Act['by']) =>
  (weight: number, name: string, begin: Act['begin']): Act => ({ weight, name, by, begin });

export const fault = actBy('fault');
export const person = actBy('person');
export const routine = actBy('routine');

/** A command of gdf for the stage's datastore or cache. Nobody waits for its end. */
export const typed =
  (command: string, options = ''): Act['begin'] =>
  ({ datastore }, region, { gdf }) =>
    void gdf(`gdf ${command} ${datastore} ${options.replace('@', region)}`.trim());

/** Puts the cache's present password into a Region's secret. A cache with a user group needs the user's name too. */
export const storeLogin = ({ config, datastore, people, caches }: Stage, region: string): void => {
  const user = config.backups?.[datastore]?.restore[region]?.userGroups && { username: 'failover' };
  people.putSecret(region, JSON.stringify({ ...user, password: caches.password }));
};

/** A service of AWS fails in one Region. */
export const outageOf = (service: CallSite['service'], name: string): Act => ({
  ...fault(1, `${name} of @ fails`, ({ faults }, region) => faults.add({ service, region }, { kind: '500-before' })),
  hinders: true,
});

/** A cache under `backups` has a cluster in a Region only at times. The model refuses to strike one that is absent. */
export const unlessDeleted = (strike: () => void): void => {
  try {
    strike();
  } catch (error) {
    if (!isAbsent(error)) throw error;
  }
};

export const isAbsent = (error: unknown): boolean => error instanceof RangeError && /^no caches of/.test(error.message);
