/** Thrown when something that a scenario waits for does not happen in time. */
export class WaitTimeout extends Error {
  override readonly name = 'WaitTimeout';

  constructor(what: string, withinMs: number) {
    super(`timed out after ${withinMs} ms waiting for: ${what}`);
  }
}
