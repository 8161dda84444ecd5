import type { Entry } from '../history.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import { formatRunTime, getDetailString, getEntries, getInvocationCalls } from './reading/entries.ts';
import { findCausingCall } from './reading/executions.ts';
import { findHostRegions, getPublishedEndpointAt, getWriteHost } from './reading/publications.ts';
import {
  describePromotionTrigger,
  isOverridden,
  listRolesDuring,
  listRunPromotions,
  type Promotion,
} from './reading/roles.ts';
import { listTrueStatesDuring } from './reading/true-state.ts';

/** The expected primary comes from the request, or else from the parameter in the run's Region if its host is valid. */
const checkExpectedPrimary = (
  record: RunRecord,
  { at, region, datastoreEntry, run }: Promotion,
  replacedPrimary: string,
): string | undefined => {
  const publishedPrimaries = [at - bounds.evidence, at].map((time) => {
    const published = getPublishedEndpointAt(record, { region, datastore: datastoreEntry.name, at: time });
    const isValidHost =
      published && findHostRegions(record, datastoreEntry, getWriteHost(published)).includes(published.primaryRegion);
    return isValidHost ? published.primaryRegion : replacedPrimary;
  });
  const expectedPrimaries = run?.input.expectedPrimary === undefined ? publishedPrimaries : [run.input.expectedPrimary];
  return expectedPrimaries.includes(replacedPrimary) ? undefined : `${expectedPrimaries.at(-1)} was expected`;
};

/** Returns the last response from each Region's API to the calling invocation, if it arrived in time. */
const getPrecedingResponses = (record: RunRecord, { at, entry }: Promotion): readonly Entry[] => {
  const call = findCausingCall(record, entry);
  const invocation = call ? getDetailString(call, 'invocation') : '';
  const abandonedRequestIds = new Set(
    getEntries(record, 'given-up').map((response) => getDetailString(response, 'requestId')),
  );
  const responses = (invocation === '' ? [] : getInvocationCalls(record, invocation)).filter(
    (response) =>
      response.detail?.primaries !== undefined &&
      response.at <= at &&
      !abandonedRequestIds.has(getDetailString(response, 'requestId')),
  );
  const wasPathHealthy = ({ at: to, region = '', detail }: Entry): boolean =>
    listTrueStatesDuring(record, { from: Number(detail?.sentAt), to }).every(({ canReach }) =>
      canReach(entry.region ?? '', region, 'api'),
    );
  return [...new Map(responses.filter(wasPathHealthy).map((response) => [response.region, response])).values()];
};

const checkReportedPrimary = (record: RunRecord, promotion: Promotion, replacedPrimary: string): string | undefined => {
  const conflictingResponse = getPrecedingResponses(record, promotion).find(
    (response) => getDetailString(response, 'primaries') !== replacedPrimary,
  );
  return (
    conflictingResponse &&
    `${conflictingResponse.region} had reported ${getDetailString(conflictingResponse, 'primaries') || 'no Region'} as PRIMARY`
  );
};

const checkActualPrimary = (
  record: RunRecord,
  { at, to, datastoreEntry }: Promotion,
  replacedPrimary: string,
): string | undefined => {
  const window = { from: at - bounds.news, to: at };
  const primaries = listRolesDuring(record, datastoreEntry.name, window).map(({ primary }) => primary);
  // The Region cannot detect a primary that it could not reach.
  const wasReachable = listTrueStatesDuring(record, window).some(({ canReach }) =>
    primaries.some((primary) => primary !== undefined && canReach(to, primary, 'api')),
  );
  return wasReachable && !primaries.includes(replacedPrimary)
    ? `the actual primary was ${primaries.join(' then ')} for the last ${bounds.news / 1000} s`
    : undefined;
};

const findRoleProblem = (record: RunRecord, promotion: Promotion, replacedPrimary: string): string | undefined => {
  const mismatch = isOverridden(promotion, 'UnexpectedPrimary')
    ? undefined
    : checkExpectedPrimary(record, promotion, replacedPrimary);
  if (mismatch !== undefined || isOverridden(promotion, 'RolesUnclear')) return mismatch;
  return (
    checkReportedPrimary(record, promotion, replacedPrimary) ?? checkActualPrimary(record, promotion, replacedPrimary)
  );
};

export const n06: Checker = {
  id: 'N6',
  guarantee:
    'A run promotes only if ElastiCache reports the expected Region as the only PRIMARY in every reachable Region. An approval cannot waive this, only an override of `RolesUnclear` or `UnexpectedPrimary`.',
  check: (record) =>
    listRunPromotions(record).flatMap((promotion) => {
      const { at, to, datastoreEntry, intent, entry } = promotion;
      const problem = intent && findRoleProblem(record, promotion, intent.from);
      const message = `${datastoreEntry.name} was promoted ${describePromotionTrigger(promotion)} in ${to} at ${formatRunTime(record, at)} assuming that ${intent?.from} was its primary, although ${problem}`;
      return problem === undefined ? [] : [{ id: 'N6', at, message, entries: [entry] }];
    }),
};
