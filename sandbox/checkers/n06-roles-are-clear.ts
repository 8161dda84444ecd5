import { bounds } from './bounds.ts';
import type { Checker } from './checker.ts';
import { clock } from './reading/entries.ts';
import { automaticPromotions, rolesDuring } from './reading/roles.ts';
import { trueStatesDuring } from './reading/true-state.ts';

export const n06: Checker = {
  id: 'N6',
  promise:
    'A run stops unless ElastiCache shows the expected Region as the only PRIMARY, in every Region that answers.',
  check: (record) =>
    automaticPromotions(record).flatMap(({ at, to, named, intent, run, entry }) => {
      if (!intent) return [];
      const window = { from: at - bounds.news, to: at };
      const primaries = rolesDuring(record, named.name, window).map(({ primary }) => primary);
      // The Region cannot know of a primary that it could not reach.
      const heard = trueStatesDuring(record, window).some(({ reaches }) =>
        primaries.some((primary) => primary !== undefined && reaches(to, primary, 'api')),
      );
      const expected = run?.input.expectedPrimary;
      const isKnown = primaries.includes(intent.from);
      const wrong = expected !== undefined && expected !== intent.from ? `${expected} was expected` : undefined;
      if (wrong === undefined && (isKnown || !heard)) return [];
      const truth = wrong ?? `${primaries.join(' then ')} was it in truth for the last ${bounds.news / 1000} s`;
      const what = `${named.name} was promoted automatically in ${to} at ${clock(record, at)} with ${intent.from} for its primary, though ${truth}`;
      return [{ id: 'N6', at, what, entries: [entry] }];
    }),
};
