import type { Epoch } from '../../functions/contract/epoch.ts';
import { highestEpoch, parseEpoch } from '../../functions/shared/epoch.ts';
import { targetOf } from '../../functions/state/published-parameter.ts';
import type { Stage } from '../stage/stage.ts';
import { type Follower, MINUTE_MS, type Snapshot } from './story.ts';
import type { Wires } from './world.ts';

const RESTART_EVERY_MS = 7 * MINUTE_MS;

/** The epoch in a Region's parameter. A client with the option `hosts` ignores a value with a foreign host. */
export const publishedEpoch = ({ see }: Stage, region: string): Epoch | undefined => {
  const parameter = see.published(region);
  return parameter && targetOf(parameter) === see.host(parameter.epoch.region) ? parameter.epoch : undefined;
};

/**
 * The applications of one Region, as docs/clients.md describes them. They see only what their Region reaches. Two follow
 * the key, and two the parameters: one of each pair never restarts, and the other often does. A fifth keeps its connection.
 */
export class Applications {
  readonly region: string;
  readonly #stage: Stage;
  readonly #wires: Wires;
  #followers: readonly Follower[];
  #connectedTo: string | undefined;
  #restartedAt = 0;

  constructor(stage: Stage, wires: Wires, region: string) {
    this.region = region;
    this.#stage = stage;
    this.#wires = wires;
    const hasKey = stage.config.datastores[stage.datastore]?.announcePrimary;
    this.#followers = (hasKey ? (['parameter', 'key'] as const) : (['parameter'] as const)).flatMap((of) =>
      [false, true].map((restarts) => ({ of, region, restarts, epoch: undefined })),
    );
  }

  /** Each application reads where it shall write. */
  look(): void {
    const { see, regions, flag, now } = this.#stage;
    const isRestart = now() - this.#restartedAt >= RESTART_EVERY_MS;
    if (isRestart) this.#restartedAt = now();
    const shown = {
      key: regions.filter((to) => this.#reaches(to, 'clients')).map((to) => parseEpoch(see.announced(to) ?? '')),
      parameter: regions.filter((to) => this.#reaches(to, 'api')).map((to) => publishedEpoch(this.#stage, to)),
    };
    this.#followers = this.#followers.map((each) => ({
      ...each,
      epoch: highestEpoch([each.restarts && isRestart ? undefined : each.epoch, ...shown[each.of]]),
    }));
    // A lost Region refuses nothing, so a connection outlasts its outage.
    const to = this.#connectedTo;
    if (to !== undefined && (!this.#reaches(to, 'clients') || see.takesWrites(to))) return;
    const host = flag.leadsTo();
    this.#connectedTo = regions.find((each) => see.host(each) === host) ?? this.byParameters;
  }

  /** The Region that the long-lived client of the parameters uses. */
  get byParameters(): string | undefined {
    return this.#followers[0]?.epoch?.region;
  }

  /** The Regions whose cache would take a write of one of these applications now. */
  targets(): readonly string[] {
    const wanted = [this.#connectedTo, ...this.#followers.map(({ epoch }) => epoch?.region)];
    const { regions, see } = this.#stage;
    return regions.filter((to) => wanted.includes(to) && this.#reaches(to, 'clients') && see.serves(to));
  }

  /** The history notes what became of the write. */
  write(to: string, tag: string): void {
    void this.#wires.redis.clientFrom(this.region).write(tag, { host: this.#stage.see.host(to), port: 6379 });
  }

  /** Whether this Region can read the writer's own publication: its parameter, or the DNS record. */
  couldKnow(writer: string): boolean {
    const { see } = this.#stage;
    if (see.isDark(this.region) || publishedEpoch(this.#stage, writer)?.region !== writer) return false;
    return this.#reaches(writer, 'api') || see.record() === see.host(writer);
  }

  /** Those whose highest epoch does not name a writer that serves, although they could have been told. */
  astray(writer: string): Snapshot['astray'] {
    const { see } = this.#stage;
    const others = this.#followers.filter(({ epoch }) => epoch?.region !== writer);
    if (others.length === 0 || !see.serves(writer) || !this.couldKnow(writer)) return [];
    // Behind a cut link, a Region can confirm no endpoint for its parameter. Nor can it write the key of a secondary.
    const canBeTold = {
      parameter: this.#reaches(writer, 'api'),
      key: this.#reaches(writer, 'clients') || see.serves(this.region),
    };
    return others.filter(({ of }) => canBeTold[of]);
  }

  #reaches(to: string, path: 'api' | 'clients'): boolean {
    return this.#wires.network.reaches(this.region, to, path);
  }
}
