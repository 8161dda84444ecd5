import type { Resolver } from '../../functions/contract/message.ts';
import { executionIn, isApprovalPage, listedIn } from './readings/pages.ts';
import { type RunResult, type SeenAlert, type Story, snapshotEveryMs, snapshotsBetween } from './story.ts';

/** When the event that an incident waits for has happened after its page. Undefined if it has not. */
export const findRecoveryTime = (story: Story, alert: SeenAlert): number | undefined =>
  finders[alert.closedBy](story, alert);

type Finder = (story: Story, alert: SeenAlert) => number | undefined;

const findResult =
  (matches: (result: RunResult, alert: SeenAlert) => boolean): Finder =>
  ({ results }, alert) =>
    results.find((result) => result.at > alert.at && matches(result, alert))?.at;

const findGoodBackup = findResult(({ outcome, dataFrom }, { at }) => outcome === 'complete' && dataFrom > at);

/** A grouped incident waits for all its caches. The next snapshot may show a cutover that came before the page. */
const findCutover: Finder = ({ moves, otherMoves = {} }, alert) => {
  const others = (listedIn(alert) ?? []).map((name) => otherMoves[name] ?? moves);
  const times = [moves, ...others].map((each) => each.find(({ at }) => at > alert.at + snapshotEveryMs)?.at);
  return times.every((at) => at !== undefined) ? Math.max(...times) : undefined;
};

const findEndOfOutage: Finder = (story, { at }) => {
  const [first, ...later] = snapshotsBetween(story, at, Infinity);
  return first?.isWriterDown ? later.find(({ isWriterDown }) => !isWriterDown)?.at : undefined;
};

const finders: Readonly<Record<Resolver, Finder>> = {
  page: (_, { at }) => at,
  person: () => undefined,
  // A run that is stopped sends no further page.
  run: ({ pages }, alert) =>
    pages.find((page) => page.at > alert.at && executionIn(page) === executionIn(alert) && !isApprovalPage(page))?.at,
  backup: findGoodBackup,
  keys: findGoodBackup,
  pruning: findResult(({ outcome, region }, alert) => outcome === 'complete' && region === alert.region),
  test: findResult(({ outcome, region }, alert) => outcome === 'passed' && region === alert.region),
  restore: findCutover,
  cutover: findCutover,
  cleanup: findCutover,
  writes: (story, alert) => findCutover(story, alert) ?? findEndOfOutage(story, alert),
  publication: (story, { at }) =>
    snapshotsBetween(story, Math.max(at, story.healedAt), Infinity).find(
      ({ writer, byDns, down, astray }) => byDns.every((to) => to === writer) && !down[0] && !astray[0],
    )?.at,
};
