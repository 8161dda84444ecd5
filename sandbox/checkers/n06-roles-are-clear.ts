import type { Entry } from '../history.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import { callsOf, clock, entriesOf, text } from './reading/entries.ts';
import { causeOf } from './reading/executions.ts';
import { publishedAt, regionsOfHost, writeHost } from './reading/publications.ts';
import { howPromoted, isOverridden, type Promotion, promotionsOfRuns, rolesDuring } from './reading/roles.ts';
import { trueStatesDuring } from './reading/true-state.ts';

/** The expected primary comes from the request, or else from the parameter in the run's Region if its host is valid. */
const unexpected = (record: RunRecord, { at, region, named, run }: Promotion, replaced: string): string | undefined => {
  const publishedThen = [at - bounds.evidence, at].map((then) => {
    const published = publishedAt(record, { region, datastore: named.name, at: then });
    const isReal = published && regionsOfHost(record, named, writeHost(published)).includes(published.primaryRegion);
    return isReal ? published.primaryRegion : replaced;
  });
  const expected = run?.input.expectedPrimary === undefined ? publishedThen : [run.input.expectedPrimary];
  return expected.includes(replaced) ? undefined : `${expected.at(-1)} was expected`;
};

/** Returns the last response from each Region's API to the calling invocation, if it arrived in time. */
const answersBefore = (record: RunRecord, { at, entry }: Promotion): readonly Entry[] => {
  const call = causeOf(record, entry);
  const invocation = call ? text(call, 'invocation') : '';
  const givenUp = new Set(entriesOf(record, 'given-up').map((each) => text(each, 'requestId')));
  const answers = (invocation === '' ? [] : callsOf(record, invocation)).filter(
    (each) => each.detail?.primaries !== undefined && each.at <= at && !givenUp.has(text(each, 'requestId')),
  );
  const isOverGoodLink = ({ at: to, region = '', detail }: Entry): boolean =>
    trueStatesDuring(record, { from: Number(detail?.sentAt), to }).every(({ reaches }) =>
      reaches(entry.region ?? '', region, 'api'),
    );
  return [...new Map(answers.filter(isOverGoodLink).map((each) => [each.region, each])).values()];
};

const shownOtherwise = (record: RunRecord, promotion: Promotion, replaced: string): string | undefined => {
  const other = answersBefore(record, promotion).find((each) => text(each, 'primaries') !== replaced);
  return other && `${other.region} had reported ${text(other, 'primaries') || 'no Region'} as PRIMARY`;
};

const untrue = (record: RunRecord, { at, to, named }: Promotion, replaced: string): string | undefined => {
  const window = { from: at - bounds.news, to: at };
  const primaries = rolesDuring(record, named.name, window).map(({ primary }) => primary);
  // The Region cannot detect a primary that it could not reach.
  const heard = trueStatesDuring(record, window).some(({ reaches }) =>
    primaries.some((primary) => primary !== undefined && reaches(to, primary, 'api')),
  );
  return heard && !primaries.includes(replaced)
    ? `the actual primary was ${primaries.join(' then ')} for the last ${bounds.news / 1000} s`
    : undefined;
};

const doubtOf = (record: RunRecord, promotion: Promotion, replaced: string): string | undefined => {
  const wrong = isOverridden(promotion, 'UnexpectedPrimary') ? undefined : unexpected(record, promotion, replaced);
  if (wrong !== undefined || isOverridden(promotion, 'RolesUnclear')) return wrong;
  return shownOtherwise(record, promotion, replaced) ?? untrue(record, promotion, replaced);
};

export const n06: Checker = {
  id: 'N6',
  promise:
    'A run promotes only if ElastiCache reports the expected Region as the only PRIMARY in every reachable Region. An approval cannot waive this, only an override of `RolesUnclear` or `UnexpectedPrimary`.',
  check: (record) =>
    promotionsOfRuns(record).flatMap((promotion) => {
      const { at, to, named, intent, entry } = promotion;
      const doubt = intent && doubtOf(record, promotion, intent.from);
      const what = `${named.name} was promoted ${howPromoted(promotion)} in ${to} at ${clock(record, at)} assuming that ${intent?.from} was its primary, although ${doubt}`;
      return doubt === undefined ? [] : [{ id: 'N6', at, what, entries: [entry] }];
    }),
};
