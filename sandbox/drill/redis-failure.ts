import { SandboxError } from '../world/options.ts';

/** The error for one of the drill's own Redis commands that got no response. It is printed as one line. */
export const redisFailureError = (cause: unknown): SandboxError =>
  new SandboxError(`a sandbox Redis server failed (${cause}): if this machine is busy, try again later`, {
    cause,
  });
