/**
 * Far more than any reply to our commands needs. The largest is the slot list for 500 shards, each with several ranges
 * and all of its replicas.
 */
const maxBytes = 16 * 2 ** 20;
/** Far more than any value that we write, but small enough for 500 shards at once. */
export const maxValueBytes = 64 * 1024;
const maxItems = 1_000_000;
const maxDepth = 8;
const maxLineBytes = 64 * 1024;
/** Enough for a length or a number with its line ending. In other lines, only the first byte is checked. */
const maxHeadBytes = 32;
/** Simple string, error, integer, bulk string, array. https://valkey.io/topics/protocol/ */
const types = '+-:$*';

/** The reason why data must not reach the client. The text never quotes that data. */
export type ProtocolViolation = string;

/**
 * Validates everything that one connection receives. Data is only let through if it is RESP2, has a plausible size for
 * a cache reply, and is the reply to a command. The client needs this protection because it allocates memory for any
 * length that a header announces. It also throws an uncatchable error on a push message or an unsolicited reply. A few
 * bytes from whatever is listening on the port could otherwise crash the whole function.
 */
export class ReplyGuard {
  #asked = 0;
  #answered = 0;
  #bytes = 0;
  #items = 0;
  /** The start of the current incomplete line, and that line's length. */
  #line = '';
  #length = 0;
  /** A carriage return has arrived, so only a line feed may follow. */
  #feedDue = false;
  /**
   * The number of bytes remaining in a bulk string. Undefined outside a bulk string. The line ending must immediately
   * follow the last byte.
   */
  #textLeft: number | undefined;
  /** The number of items remaining in each incomplete array, outermost first. */
  readonly #lists: number[] = [];
  /** The key of each GET, by command number. */
  readonly #keys = new Map<number, string>();
  #largeKey: string | undefined;

  /** Call this for every command that is sent. `key` is the key of a GET. */
  ask(key?: string): void {
    if (key !== undefined) this.#keys.set(this.#asked, key);
    this.#asked += 1;
  }

  /**
   * The key whose value has started to arrive and is too large to be ours. No more data may be let through after that.
   */
  get largeKey(): string | undefined {
    return this.#largeKey;
  }

  /** Returns undefined if the data may be let through. After a violation, no more data may be let through. */
  check(chunk: Buffer): ProtocolViolation | undefined {
    this.#bytes += chunk.length;
    if (this.#bytes > maxBytes) return 'it sent more data than any valid reply';
    for (let at = 0; at < chunk.length;) {
      const text = this.#feedDue ? 0 : Math.min(this.#textLeft ?? 0, chunk.length - at);
      if (text > 0) this.#textLeft = (this.#textLeft ?? 0) - text;
      const start = at + text;
      // The client acts on a carriage return by itself, so this check must do the same.
      const end = this.#feedDue ? start + 1 : chunk.indexOf('\r', start) + 1 || chunk.length;
      const problem = start < chunk.length ? this.#add(chunk.toString('latin1', start, end)) : undefined;
      if (problem !== undefined) return problem;
      at = end;
    }
    return undefined;
  }

  /**
   * Adds a fragment of a line, which may be a single byte. Nothing is read twice, and only the part that is needed at
   * the end of the line is kept.
   */
  #add(piece: string): ProtocolViolation | undefined {
    const isFeed = this.#feedDue;
    this.#feedDue = piece.endsWith('\r');
    if (isFeed && piece === '\n') return undefined;
    this.#length += piece.length;
    if (isFeed || piece.includes('\n') || this.#length > maxLineBytes) return 'a line was not terminated correctly';
    this.#line = `${this.#line}${piece}`.slice(0, maxHeadBytes);
    const isInText = this.#textLeft !== undefined;
    const problem = isInText ? this.#endText() : this.#begin(this.#line.charAt(0));
    if (problem !== undefined || !this.#feedDue) return problem;
    const fullLine = this.#line.replace(/\r$/, '');
    this.#line = '';
    this.#length = 0;
    return isInText ? this.#complete() : this.#read(fullLine.charAt(0), fullLine.slice(1));
  }

  #endText(): ProtocolViolation | undefined {
    return this.#line === '\r' ? undefined : 'a string did not match its declared length';
  }

  /** Checks a line as soon as its first byte arrives, because the client treats some values as complete too early. */
  #begin(type: string): ProtocolViolation | undefined {
    if (!types.includes(type)) return 'it does not speak RESP2';
    const isExpected = this.#lists.length > 0 || this.#answered < this.#asked;
    return isExpected || this.#isUnasked(type) ? undefined : 'it sent an unsolicited reply';
  }

  /** A server that rejects a connection sends an error before it receives any command. The client drops this error. */
  #isUnasked(type: string): boolean {
    return type === '-' && this.#asked === 0;
  }

  #read(type: string, rest: string): ProtocolViolation | undefined {
    if (this.#isUnasked(type)) return undefined;
    if (type === ':' && !/^[+-]?\d{1,19}$/.test(rest)) return 'it sent an invalid number';
    if (type !== '*' && type !== '$') return this.#complete();
    if (!/^(-1|\d{1,10})$/.test(rest)) return 'it sent an invalid length';
    return type === '*' ? this.#startList(Number(rest)) : this.#startText(Number(rest));
  }

  #startList(length: number): ProtocolViolation | undefined {
    this.#items += length;
    if (this.#items > maxItems) return 'it declared more items than any valid reply has';
    if (this.#lists.length === maxDepth) return 'its arrays are nested too deeply';
    if (length <= 0) return this.#complete();
    this.#lists.push(length);
    return undefined;
  }

  #startText(length: number): ProtocolViolation | undefined {
    if (length > maxValueBytes && this.#lists.length === 0) this.#largeKey ??= this.#keys.get(this.#answered);
    if (length > maxBytes && this.#largeKey === undefined)
      return 'it declared a longer string than any valid reply has';
    if (length < 0) return this.#complete();
    this.#textLeft = length;
    return undefined;
  }

  /**
   * Completes one value. It may be the last item in its array, which in turn may be the last item in the enclosing
   * array.
   */
  #complete(): undefined {
    this.#textLeft = undefined;
    for (let remainingItems = this.#lists.pop(); remainingItems !== undefined; remainingItems = this.#lists.pop()) {
      if (remainingItems === 1) continue;
      this.#lists.push(remainingItems - 1);
      return;
    }
    this.#answered += 1;
  }
}
