import type { HttpHandler } from '@smithy/core/protocols';
import { SignatureV4 } from '@smithy/signature-v4';

/** The parts of an SDK client's configuration that signing uses. */
export interface SigningConfig {
  readonly requestHandler: HttpHandler;
  signerConstructor?: typeof SignatureV4;
}

/** A member, so that a copy of the handler keeps it. */
const isUnsigned = Symbol('unsigned');
const prepared = new WeakSet<SigningConfig>();

/** The clients of this handler sign with zeros, because hashing is slow and the sandbox reads only the scope. */
export const unsigned = (handler: HttpHandler): HttpHandler => Object.assign(handler, { [isUnsigned]: true });

/** Takes the hash function from the signer of a client whose handler is `unsigned`. */
export const omitSignatures = (config: SigningConfig): void => {
  if (!(isUnsigned in config.requestHandler) || prepared.has(config)) return;
  prepared.add(config);
  config.signerConstructor = class extends (config.signerConstructor ?? SignatureV4) {
    constructor(options: ConstructorParameters<typeof SignatureV4>[0]) {
      super({ ...options, sha256: NoHash });
    }
  };
};

const zeros = new Uint8Array(1);

class NoHash {
  update(): void {}

  async digest(): Promise<Uint8Array> {
    return zeros;
  }
}
