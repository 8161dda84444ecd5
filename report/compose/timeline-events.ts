import type { TimelineEvent, Wait } from '../contract.ts';
import { isoOf } from '../format.ts';
import type { AlarmChange, RunRecord, Source } from '../source.ts';
import { type Known, knownOf } from './known.ts';
import { phasesOf } from './phases.ts';
import { publishingIn } from './published.ts';

/** All events of the report, oldest first. */
export const happeningsOf = (source: Source, waits: readonly Wait[]): readonly TimelineEvent[] => {
  const runs = [source.run, ...source.others];
  const isAlone = runs.filter(({ steps }) => steps.length > 0).length === 1;
  const nameOf = ({ region, workflow }: RunRecord): string =>
    workflow === 'game-day' ? 'The game day' : `The run${isAlone ? '' : ` in ${region}`}`;
  return [
    ...(source.observed?.happenings ?? []),
    ...alarmsIn(source.alarms),
    ...runs.flatMap((run) => [...phasesOf(run, nameOf(run)), ...callIn(knownOf(run))]),
    ...waits.map(({ who, from: at, until }) => ({
      at,
      what: `${who} cannot write`,
      kind: 'trouble' as const,
      ...(until !== undefined && { until }),
    })),
    ...publishingIn(source),
  ].sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
};

/** The times in ALARM: from each change to ALARM until the next change. */
const alarmsIn = (changes: readonly AlarmChange[]): readonly TimelineEvent[] =>
  changes.flatMap(({ name, region, at, to }, index) => {
    const next = changes.slice(index + 1).find((change) => change.region === region && change.name === name);
    if (to !== 'ALARM') return [];
    return [
      {
        at: isoOf(at),
        ...(next && { until: isoOf(next.at) }),
        what: next ? `The alarm ${name} of ${region} is in ALARM` : `The alarm ${name} of ${region} goes to ALARM`,
        kind: 'trouble' as const,
      },
    ];
  });

const callIn = ({ promotion, record }: Known): readonly TimelineEvent[] =>
  promotion?.outcome === 'requested'
    ? [{ at: promotion.calledAt, what: `ElastiCache is asked to promote ${record.region}`, kind: 'change' }]
    : [];
