import type { LostWrite, Write } from './story.ts';

/** Tracks the acknowledged writes that are missing from the writer because another cluster accepted them. */
export class Ledger {
  readonly #holds: (cluster: string, tag: string) => boolean;
  #writer: string | undefined;
  #movedAt = 0;
  #kept: Write[] = [];
  #lost: LostWrite[] = [];

  constructor(holds: (cluster: string, tag: string) => boolean) {
    this.#holds = holds;
  }

  acknowledged(write: Write): void {
    if (write.cluster === this.#writer) this.#kept.push(write);
    else this.#lost.push({ ...write, movedAt: this.#movedAt });
  }

  /** Data that the writer itself loses does not count against a cutover. */
  emptied(cluster: string): void {
    if (cluster === this.#writer) this.#kept = [];
  }

  /** Records the writer's id. A failback can recover lost writes. */
  follow(writer: string | undefined, at: number): void {
    if (writer === undefined || writer === this.#writer) return;
    const all = [...this.#lost, ...this.#kept.map((write) => ({ ...write, movedAt: at }))];
    this.#kept = all.filter(({ tag }) => this.#holds(writer, tag));
    this.#lost = all.filter(({ tag }) => !this.#holds(writer, tag));
    this.#writer = writer;
    this.#movedAt = at;
  }

  get lost(): readonly LostWrite[] {
    return this.#lost.filter(({ tag }) => !this.#holds(this.#writer ?? '', tag)).toSorted((a, b) => a.at - b.at);
  }
}
