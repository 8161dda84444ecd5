/** Jest runs our ES modules as they are; swc only strips the types. */
const common = {
  testEnvironment: '<rootDir>/test/plain-environment.js',
  extensionsToTreatAsEsm: ['.ts'],
  transform: {
    '^.+\\.ts$': [
      '@swc/jest',
      { jsc: { target: 'es2024', parser: { syntax: 'typescript' } }, module: { type: 'es6' } },
    ],
  },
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
  // Long, because a slow test on a shared machine is no failure.
  testTimeout: 300_000,
  testSequencer: '<rootDir>/test/slowest-first.js',
  // `npm run coverage` demands every branch of the pure decisions.
  collectCoverageFrom: [
    'functions/{shared,state,publication,health,failover,switchover,paging,game-day,readiness,reconcile,backups}/**/*.ts',
    '!**/io/**',
  ],
  coverageReporters: ['text'],
  coverageThreshold: { global: { branches: 100 } },
  projects: [
    {
      ...common,
      displayName: 'unit',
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
