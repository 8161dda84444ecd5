import type { Entry } from '../history.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import { detailText, formatRunTime, getEntries, getInvocationCalls } from './reading/entries.ts';
import { findCausingCall } from './reading/executions.ts';
import { findHostRegions, publishedAt, writeHost } from './reading/publications.ts';
import {
  describePromotionTrigger,
  isOverridden,
  listRunPromotions,
  type Promotion,
  rolesDuring,
} from './reading/roles.ts';
import { trueStatesDuring } from './reading/true-state.ts';

/** The expected primary comes from the request, or else from the parameter in the run's Region if its host is valid. */
const checkExpectedPrimary = (
  record: RunRecord,
  { at, region, named, run }: Promotion,
  replaced: string,
): string | undefined => {
  const publishedThen = [at - bounds.evidence, at].map((then) => {
    const published = publishedAt(record, { region, datastore: named.name, at: then });
    const isReal = published && findHostRegions(record, named, writeHost(published)).includes(published.primaryRegion);
    return isReal ? published.primaryRegion : replaced;
  });
  const expected = run?.input.expectedPrimary === undefined ? publishedThen : [run.input.expectedPrimary];
  return expected.includes(replaced) ? undefined : `${expected.at(-1)} was expected`;
};

/** Returns the last response from each Region's API to the calling invocation, if it arrived in time. */
const getPrecedingResponses = (record: RunRecord, { at, entry }: Promotion): readonly Entry[] => {
  const call = findCausingCall(record, entry);
  const invocation = call ? detailText(call, 'invocation') : '';
  const abandoned = new Set(getEntries(record, 'given-up').map((each) => detailText(each, 'requestId')));
  const responses = (invocation === '' ? [] : getInvocationCalls(record, invocation)).filter(
    (each) => each.detail?.primaries !== undefined && each.at <= at && !abandoned.has(detailText(each, 'requestId')),
  );
  const wasPathHealthy = ({ at: to, region = '', detail }: Entry): boolean =>
    trueStatesDuring(record, { from: Number(detail?.sentAt), to }).every(({ reaches }) =>
      reaches(entry.region ?? '', region, 'api'),
    );
  return [...new Map(responses.filter(wasPathHealthy).map((each) => [each.region, each])).values()];
};

const checkReportedPrimary = (record: RunRecord, promotion: Promotion, replaced: string): string | undefined => {
  const other = getPrecedingResponses(record, promotion).find((each) => detailText(each, 'primaries') !== replaced);
  return other && `${other.region} had reported ${detailText(other, 'primaries') || 'no Region'} as PRIMARY`;
};

const checkActualPrimary = (record: RunRecord, { at, to, named }: Promotion, replaced: string): string | undefined => {
  const window = { from: at - bounds.news, to: at };
  const primaries = rolesDuring(record, named.name, window).map(({ primary }) => primary);
  // The Region cannot detect a primary that it could not reach.
  const wasReachable = trueStatesDuring(record, window).some(({ reaches }) =>
    primaries.some((primary) => primary !== undefined && reaches(to, primary, 'api')),
  );
  return wasReachable && !primaries.includes(replaced)
    ? `the actual primary was ${primaries.join(' then ')} for the last ${bounds.news / 1000} s`
    : undefined;
};

const findRoleProblem = (record: RunRecord, promotion: Promotion, replaced: string): string | undefined => {
  const mismatch = isOverridden(promotion, 'UnexpectedPrimary')
    ? undefined
    : checkExpectedPrimary(record, promotion, replaced);
  if (mismatch !== undefined || isOverridden(promotion, 'RolesUnclear')) return mismatch;
  return checkReportedPrimary(record, promotion, replaced) ?? checkActualPrimary(record, promotion, replaced);
};

export const n06: Checker = {
  id: 'N6',
  promise:
    'A run promotes only if ElastiCache reports the expected Region as the only PRIMARY in every reachable Region. An approval cannot waive this, only an override of `RolesUnclear` or `UnexpectedPrimary`.',
  check: (record) =>
    listRunPromotions(record).flatMap((promotion) => {
      const { at, to, named, intent, entry } = promotion;
      const problem = intent && findRoleProblem(record, promotion, intent.from);
      const what = `${named.name} was promoted ${describePromotionTrigger(promotion)} in ${to} at ${formatRunTime(record, at)} assuming that ${intent?.from} was its primary, although ${problem}`;
      return problem === undefined ? [] : [{ id: 'N6', at, what, entries: [entry] }];
    }),
};
