/**
 * A change that a primary sends to its replicas. Pings and timestamps advance the offset without changing data, which
 * shows that the primary is alive.
 */
export type Change =
  | { readonly kind: 'set'; readonly key: string; readonly value: string; readonly expiresAt: number | undefined }
  | { readonly kind: 'delete'; readonly keys: readonly string[] }
  | { readonly kind: 'ping' }
  | { readonly kind: 'timestamp'; readonly at: number };

export interface StreamEntry {
  readonly change: Change;
  /** The offsets before and after the change. */
  readonly start: number;
  readonly end: number;
  /** When this node applied the change. */
  readonly at: number;
}

export const noId = '0'.repeat(40);

/**
 * A node's replication history: its id, its offset, and its latest changes (the backlog).
 * https://valkey.io/topics/replication/ ("Replication ID explained")
 */
export class Stream {
  id: string;
  offset = 0;
  /**
   * The id of the earlier history that this one continues, and the first offset that the two do not share
   * (`second_repl_offset`).
   */
  formerId = noId;
  formerEnd = -1;
  #entries: StreamEntry[] = [];
  readonly #backlogBytes: number;

  constructor(id: string, backlogBytes: number) {
    this.id = id;
    this.#backlogBytes = backlogBytes;
  }

  /** A primary begins to count with its first replica (`createReplicationBacklog`). */
  begin(): void {
    if (this.offset === 0) this.offset = 1;
  }

  append(change: Change, at: number): StreamEntry {
    const start = this.offset;
    this.offset += bytesOf(change);
    const entry = { change, start, end: this.offset, at };
    this.#entries.push(entry);
    this.#trim();
    return entry;
  }

  /** The lowest offset from which the backlog can continue. */
  get first(): number {
    return this.#entries[0]?.start ?? this.offset;
  }

  /** The change right after `offset`. Undefined at the end, or if the backlog does not reach back so far. */
  next(offset: number): StreamEntry | undefined {
    const entries = this.#entries;
    let [low, high] = [0, entries.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((entries[middle]?.start ?? 0) < offset) low = middle + 1;
      else high = middle;
    }
    const found = entries[low];
    return found?.start === offset ? found : undefined;
  }

  /**
   * Whether a replica that has the history `id` up to `offset` can continue from the backlog, without copying
   * everything.
   */
  continues(id: string, offset: number): boolean {
    const shared = id === this.id ? offset <= this.offset : id === this.formerId && offset < this.formerEnd;
    return shared && offset >= this.first;
  }

  /** Continues under a new id, as after a promotion. */
  shift(id: string): void {
    this.formerId = this.id;
    this.formerEnd = this.offset + 1;
    this.id = id;
  }

  /** Joins the history of `other` at the current offset. */
  continueAs(other: Stream): void {
    if (other.id === this.id) return;
    this.formerId = this.id;
    this.formerEnd = this.offset + 1;
    this.id = other.id;
  }

  /** Takes over the id and offset of `other`, with an empty backlog, as after copying everything. */
  adopt(other: Stream): void {
    this.id = other.id;
    this.offset = other.offset;
    this.formerId = noId;
    this.formerEnd = -1;
    this.#entries = [];
  }

  /** Forgets everything. */
  renew(id: string): void {
    this.id = id;
    this.offset = 0;
    this.formerId = noId;
    this.formerEnd = -1;
    this.#entries = [];
  }

  /** Removes entries rarely and many at once, because removing them one by one is slow. */
  #trim(): void {
    const entries = this.#entries;
    if (this.offset - this.first <= this.#backlogBytes + slack) return;
    const keep = entries.findIndex(({ start }) => this.offset - start <= this.#backlogBytes);
    entries.splice(0, keep < 0 ? entries.length : keep);
  }
}

const slack = 4096;

/** The length of the command as RESP, as Redis counts it. SET with an expiry travels as `PXAT`. */
export const bytesOf = (change: Change): number => {
  if (change.kind === 'ping') return respLength(['PING']);
  if (change.kind === 'timestamp') return respLength(['REPLCONF', 'TIMESTAMP', String(change.at).padStart(13, '0')]);
  if (change.kind === 'delete') return respLength(['DEL', ...change.keys]);
  const { key, value, expiresAt } = change;
  return respLength(['SET', key, value, ...(expiresAt === undefined ? [] : ['PXAT', String(expiresAt)])]);
};

const respLength = (words: readonly string[]): number => {
  let length = 3 + digits(words.length);
  for (const word of words) {
    const bytes = Buffer.byteLength(word);
    length += 5 + digits(bytes) + bytes;
  }
  return length;
};

const digits = (count: number): number => String(count).length;
