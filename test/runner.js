import LightRunner from 'jest-light-runner';

/**
 * With one worker, jest-light-runner runs all projects in Jest's own process, where they share state. Only the first
 * project gets its set-up, and the second teardown crashes. This runner therefore finishes each project before it
 * starts the next.
 */
export default class Runner extends LightRunner {
  #isInBand;

  constructor(globalConfig, ...rest) {
    super(globalConfig, ...rest);
    this.#isInBand = globalConfig.maxWorkers === 1;
  }

  async runTests(tests, ...rest) {
    const batches = this.#isInBand ? Map.groupBy(tests, ({ context }) => context.config).values() : [tests];
    for (const batch of batches) await super.runTests(batch, ...rest);
  }
}
