import { isProblemName, type Problem } from '../../functions/problems/problem.ts';

/** Returns the problem with that name. A name that is not in the catalogue is treated as an error name. */
export const aProblem = (name: string, parts: Partial<Problem> = {}): Problem => ({
  ...(isProblemName(name) ? { reason: name } : { reason: 'ReconcileFailed', error: name }),
  detail: 'd',
  ...parts,
});
