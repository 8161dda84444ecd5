import { BitSet } from '../bit-set.ts';
import { digestBytes } from '../rdb/digest.ts';

/** The fingerprints of a file's keys that differ, by index. A `Map` would take a gigabyte for ten million. */
export class Fingerprints {
  readonly indexes = new BitSet();
  #bytes = Buffer.alloc(0);
  #end = 0;

  /** Call it in the order of the indexes. */
  add(index: number, fingerprint: string): void {
    if (this.#end === this.#bytes.length) this.#bytes = Buffer.concat([this.#bytes], 2 * (this.#end + digestBytes));
    this.#end += this.#bytes.write(fingerprint, this.#end, 'latin1');
    this.indexes.add(index);
  }

  /** Returns a function that returns each fingerprint in turn. */
  createReader(): () => string {
    let at = 0;
    return () => {
      at += digestBytes;
      return this.#bytes.toString('latin1', at - digestBytes, at);
    };
  }
}
