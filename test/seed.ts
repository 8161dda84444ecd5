/** Every property test draws the same values in each run, so the result depends on the code alone. `SEED=2` draws others. */
import * as fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env.SEED ?? 1) });
// The runner does not print an error's cause, which is the assertion that failed.
fc.installGlobalPlugin(fc.defaultReporter({ includeErrorInReport: true }));
