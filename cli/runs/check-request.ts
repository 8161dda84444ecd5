import type * as z from 'zod';
import { GameDayRequest } from '../../functions/contract/game-day.ts';
import { names } from '../../functions/contract/names.ts';
import { FailoverRequest, guards } from '../../functions/contract/request.ts';
import { RestoreRequest } from '../../functions/contract/restore.ts';
import { dataLosingGuards } from '../../functions/decision/guards.ts';
import { principalOf } from '../../functions/state/principal.ts';
import { known } from '../nearest.ts';
import { UsageError } from '../usage-error.ts';

const requests: Readonly<Record<string, z.ZodType>> = {
  [names.stateMachine]: FailoverRequest,
  [names.gameDay]: GameDayRequest,
  [names.restore]: RestoreRequest,
};

/**
 * Throws `UsageError` if the workflow would refuse the request. A refused request is a failed execution, and the alarm on
 * those wakes people.
 */
export const checkRequest = (machine: string, request: unknown): void => {
  const [issue] = requests[machine]?.safeParse(request).error?.issues ?? [];
  if (issue) throw new UsageError(`${flagOf(String(issue.path[0]))}: ${issue.message}`);
};

/** The option of gdf that sets a member of a request. */
export const flagOf = (member: string): string =>
  member === 'requestedBy' ? '--by' : `--${member.replace(/[A-Z]/g, '-$&').toLowerCase()}`;

/** Throws `UsageError` if an override names an unknown guard. */
export const checkGuards = (override: readonly string[] = []): void => {
  for (const guard of override) known('guard', guard, guards);
};

/** Throws `UsageError` if an override may lose data, and `by` names nobody. Only a real run needs the name. */
export const checkRequester = (override: readonly string[] | undefined, by: string | undefined): void => {
  const losing = dataLosingGuards.find((guard) => override?.includes(guard));
  const person = principalOf(by);
  if (losing === undefined || !('problem' in person)) return;
  const problem = by === undefined ? '--by is missing' : `--by needs your own name (${person.problem})`;
  throw new UsageError(`${problem}: an override of ${losing} may lose data, so somebody else must approve it`);
};
