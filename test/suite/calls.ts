import type { Entry } from '../../sandbox/history.ts';

/** The different calls of functions, as `<physical name> <service>:<operation>`. */
export const callsIn = (history: readonly Entry[]): readonly string[] => [
  ...new Set(
    history.flatMap(({ kind, name, detail }) =>
      kind === 'call' && detail?.function ? [`${detail.function} ${name}`] : [],
    ),
  ),
];
