/**
 * Node runs the tests as they are, and the files of one worker share their modules. That takes a third of the time of
 * Jest's own runner, which loads every module again for each file. So a test must restore whatever global it changes.
 */
const inNode = {
  runner: ['<rootDir>/test/runner.js', { runtime: 'child_process' }],
  setupFilesAfterEnv: ['<rootDir>/test/light-runner.js'],
  transform: {},
};

/** `--coverage` works only with Jest's own runner. It needs swc to strip the types. */
const instrumented = {
  extensionsToTreatAsEsm: ['.ts'],
  transform: {
    '^.+\\.ts$': [
      '@swc/jest',
      { jsc: { target: 'es2024', parser: { syntax: 'typescript' } }, module: { type: 'es6' } },
    ],
  },
};

const common = {
  ...(process.argv.includes('--coverage') ? instrumented : inNode),
  modulePathIgnorePatterns: ['<rootDir>/dist', '<rootDir>/cdk.out', '<rootDir>/.sandbox'],
};

const simulated = [
  '<rootDir>/test/scenarios.test.ts',
  '<rootDir>/test/{simulation,stage,faults,explore,upgrade}/**/*.test.ts',
];
const ignored = (...patterns) => ({ testPathIgnorePatterns: ['\\.world\\.test\\.ts$', ...patterns] });

/**
 * `unit` is quick. `simulation` plays whole failovers in memory. `world` runs the sandbox with real servers, and
 * `cdk synth`.
 */
export default {
  // Three suit a machine with two cores, because half of the `world` tests wait for servers and clocks.
  maxWorkers: 3,
  testTimeout: 300_000,
  testSequencer: '<rootDir>/test/slowest-first.js',
  // `npm run coverage` and test/branches/gate.ts demand every branch of the pure decisions.
  collectCoverageFrom: [
    'functions/{shared,state,decision,problems,placement,publication,health,failover,switchover,advice,paging,restart,game-day,readiness,recovery,reconcile,backups}/**/*.ts',
    '!**/io/**',
  ],
  coverageReporters: ['text'],
  coverageThreshold: { global: { branches: 100 } },
  projects: [
    {
      ...common,
      displayName: 'unit',
      setupFiles: ['<rootDir>/test/branches/worker.ts', '<rootDir>/test/seed.ts'],
      testMatch: ['<rootDir>/test/**/*.test.ts'],
      ...ignored('/test/scenarios\\.', '/test/(simulation|stage|faults|explore|upgrade)/'),
    },
    { ...common, displayName: 'simulation', testMatch: simulated, ...ignored() },
    {
      ...common,
      displayName: 'world',
      testMatch: ['<rootDir>/test/**/*.world.test.ts'],
      globalSetup: '<rootDir>/test/world/fresh-assembly.ts',
    },
  ],
};
