import type { Config } from '../../../functions/contract/config.ts';
import type { CacheNetwork } from '../../../functions/middleware/cache-network.ts';
import type { Deadlines } from '../../../functions/middleware/transport.ts';
import type { Gateway } from '../../../sandbox/aws/front.ts';
import type { Clock } from '../../../sandbox/clock.ts';
import type { PlannedCall } from '../../../sandbox/faults.ts';
import type { FunctionSpec, RoleCredentials } from '../../../sandbox/lambda.ts';
import { directTransport } from '../../support/direct-transport.ts';
import { askFrom } from './bypass.ts';
import { Container } from './container.ts';
import type { Code } from './handlers.ts';
import { InProcessEnvironment } from './in-process-environment.ts';
import type { Sender } from './messages.ts';
import type { Surroundings } from './surroundings.ts';

export interface FleetPorts {
  /** The configuration of the deployment that has a function. */
  readonly ownerOf: (functionName: string) => Config;
  readonly handlers: ReadonlyMap<string, Code>;
  readonly clock: Clock;
  /** The clock error of a Region's functions, in milliseconds. */
  readonly skewOf: (region: string) => number;
  readonly front: () => Gateway;
  /** The network between a function and the caches. */
  readonly networkOf: (sender: Sender) => CacheNetwork;
  readonly quiet: (key: () => string) => Promise<void>;
  readonly onPage: Surroundings['onPage'];
  readonly getRoleCredentials: (roleArn: string, functionName: string) => RoleCredentials;
  readonly coldStartMs: () => number;
  /** Whether a handler's calls may bypass the SDK now (see `SimulationOptions`). */
  readonly bypassesSdk: (handler: string) => boolean;
  /** Code to use instead of `handlers` for a Region's functions that start from now on. */
  readonly codeIn?: ((region: string) => ReadonlyMap<string, Code> | undefined) | undefined;
}

type Shared = Omit<Surroundings, 'network' | 'say' | 'answered' | 'bypassesSdk'>;

/** Free containers by configuration and function. All runs of the process share them. */
const idle = new WeakMap<Config, Map<string, Container[]>>();

/** All execution environments of one run. */
export class Fleet {
  readonly #ports: FleetPorts;
  readonly #environments = new Set<InProcessEnvironment>();
  readonly #surroundings = new Map<string, Shared>();

  constructor(ports: FleetPorts) {
    this.#ports = ports;
  }

  readonly start = (spec: FunctionSpec, logStream: string): InProcessEnvironment => {
    const { clock, coldStartMs, networkOf } = this.#ports;
    const container = this.#take(spec);
    const options = { spec, logStream, container, clock, coldStartMs: coldStartMs() };
    const environment = new InProcessEnvironment(options);
    container.enter({
      ...this.#around(spec),
      network: networkOf({ spec, invocation: () => container.invocation?.awsRequestId }),
      say: (line) => environment.onLine(line),
      bypassesSdk: () => this.#ports.bypassesSdk(spec.environment.POWERTOOLS_SERVICE_NAME ?? ''),
      answered: async (journalWrite) => {
        if (environment.diesAfterRecord && journalWrite) environment.crash();
      },
    });
    this.#environments.add(environment);
    return environment;
  };

  /**
   * Ends the function that made a call, at any point in its code. Does nothing if the caller is not a function or has
   * already ended.
   */
  readonly crash = ({ invocation }: PlannedCall, when: 'now' | 'after-record'): void => {
    const environment = [...this.#environments].find(
      ({ container }) => invocation !== undefined && container.invocation?.awsRequestId === invocation,
    );
    if (!environment) return;
    if (when === 'now') environment.crash();
    else environment.diesAfterRecord = true;
  };

  /** Ends the run. Containers that are as good as new are kept for the next run. */
  release(): void {
    for (const { spec, container, ended, busy } of this.#environments) {
      if (ended || busy || container.worn || container.dead) container.dead = true;
      else this.#idle(spec).push(container);
      container.leave();
    }
    this.#environments.clear();
  }

  #take(spec: FunctionSpec): Container {
    const { ownerOf, handlers, getRoleCredentials } = this.#ports;
    // Needed in every run, because it makes the access key known to the front of this run.
    const credentials = getRoleCredentials(spec.roleArn, spec.name);
    const other = this.#ports.codeIn?.(spec.region);
    const free = other ? undefined : this.#idle(spec).pop();
    if (free) return free;
    const name = spec.environment.POWERTOOLS_SERVICE_NAME ?? '';
    const code = (other ?? handlers).get(name);
    if (!code) throw new Error(`${spec.name}: functions/handlers has no ${JSON.stringify(name)}`);
    const container = new Container({ code, spec, config: ownerOf(spec.name), credentials });
    container.worn = other !== undefined;
    return container;
  }

  #idle(spec: FunctionSpec): Container[] {
    const config = this.#ports.ownerOf(spec.name);
    const byFunction = idle.get(config) ?? new Map<string, Container[]>();
    idle.set(config, byFunction);
    const containers = byFunction.get(spec.arn) ?? [];
    byFunction.set(spec.arn, containers);
    return containers;
  }

  /** The state that all functions in a Region share. */
  #around({ region }: FunctionSpec): Shared {
    const known = this.#surroundings.get(region);
    if (known) return known;
    const { clock, skewOf, front, quiet, onPage } = this.#ports;
    const transports = new Map<Deadlines, ReturnType<typeof directTransport>>();
    const transport = (deadlines: Deadlines) => {
      const made = transports.get(deadlines) ?? directTransport(front(), region, { clock, ...deadlines });
      transports.set(deadlines, made);
      return made;
    };
    const ask = askFrom(region, { front, clock });
    const own: Clock = { now: () => clock.now() + skewOf(region), after: clock.after };
    const around = { clock: own, transport, turn: quiet, ask, onPage };
    this.#surroundings.set(region, around);
    return around;
  }
}
