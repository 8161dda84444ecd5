import type { Decision, Evidence } from '../../../../functions/contract/evidence.ts';
import type { Automation } from '../../../../functions/contract/policy.ts';
import type { Guard } from '../../../../functions/contract/request.ts';
import { guards } from '../../../../functions/contract/request.ts';
import { assessEvidence } from '../../../../functions/decision/assess.ts';
import { decide } from '../../../../functions/decision/decide.ts';
import type { Observation } from '../../../../functions/state/observation.ts';
import { answered, failed, primaryLost, recordOf } from '../../../support/readings.ts';
import { east, instant, now, sessions, west } from '../../../support/sessions.ts';
import { expectedAction } from './oracle.ts';
import { api, client, cooldown, data, loss, reach, roles, switches, target, timing, witness } from './sources.ts';

/** One combination of readings, by name. */
export interface Sources {
  readonly data: keyof typeof data;
  readonly reach: keyof typeof reach;
  readonly api: keyof typeof api;
  readonly witness: keyof typeof witness;
  readonly client: keyof typeof client;
  readonly roles: keyof typeof roles;
  readonly target: keyof typeof target;
  readonly loss: keyof typeof loss;
  readonly timing: keyof typeof timing;
  readonly cooldown: keyof typeof cooldown;
  readonly automation: Automation | 'unreadable';
}

/** The initiator of the run: the automatic trigger, or an operator who overrides these guards. */
export type Initiator = 'automatic' | readonly Guard[];

/** An automatic run, and manual runs that override no guards, one guard, or all guards. */
const initiators: readonly Initiator[] = ['automatic', [], ...guards.map((guard) => [guard]), guards];

// The literals in sources.ts have exactly these members.
const keys = <Key extends string>(of: Readonly<Record<Key, unknown>>) => Object.keys(of) as Key[];

/** All values of every source. The first value of each source allows a promotion. */
export const values: { readonly [Source in keyof Sources]: readonly Sources[Source][] } = {
  data: keys(data),
  reach: keys(reach),
  api: keys(api),
  witness: keys(witness),
  client: keys(client),
  roles: keys(roles),
  target: keys(target),
  loss: keys(loss),
  timing: keys(timing),
  cooldown: keys(cooldown),
  automation: switches,
};
export const sourceNames = keys(values);

const size = Object.values(values).reduce((product, { length }) => product * length, 1);

/**
 * Returns the combination with this zero-based number. The numbering allows walking through the table with any stride.
 */
export const combination = (number: number): Sources => {
  const picked: Record<string, unknown> = {};
  let rest = number;
  for (const name of sourceNames) {
    const choices = values[name];
    picked[name] = choices[rest % choices.length];
    rest = Math.floor(rest / choices.length);
  }
  // The loop has set every member.
  return picked as unknown as Sources;
};

/** Every `step`-th combination from `first` on. They are generated one by one, because there are millions. */
export function* combinations(first: number, step: number): Generator<Sources> {
  for (let number = first; number < size; number += step) yield combination(number);
}

const control = { host: '192.0.2.1', port: 443 };
const network = Object.fromEntries(
  Object.entries(sessions.network).map(([region, each]) => [region, { ...each, control }]),
);
const base = primaryLost({ datastore: { ...sessions, network } });

/** The raw readings of a combination. */
const readingsOf = (sources: Sources): Observation => {
  const { probe, local } = data[sources.data];
  const { reachedAt, ...touched } = reach[sources.reach];
  const { view, expected } = roles[sources.roles];
  const { badSince, changeSince } = timing[sources.timing];
  const lastDelayMs = loss[sources.loss];
  const seen = view && { ...view, status: changeSince === undefined ? 'available' : 'modifying' };
  const record = recordOf(east, 1, { primaryRegion: expected, promotedAt: instant(cooldown[sources.cooldown]) });
  return {
    ...base,
    groups: new Map([
      [east, api[sources.api](view)],
      [west, seen ? answered(seen) : failed('dark')],
    ]),
    member: target[sources.target],
    witness: new Map([[east, witness[sources.witness]]]),
    touchResult: answered({ seenAt: now, local, ...touched }),
    probe: probe && { ...probe, badSince, primaryReachedAt: reachedAt, lastDelayMs },
    published: new Map([
      [east, failed('dark')],
      [west, answered(record)],
    ]),
    automation: sources.automation,
    clientAlarms: client[sources.client],
  };
};

/** Returns the evidence for a combination and an initiator. */
export const evidenceOf = (sources: Sources, asked: Initiator): Evidence =>
  assessEvidence(readingsOf(sources), {
    trigger: asked === 'automatic' ? 'automatic' : 'manual',
    override: asked === 'automatic' ? [] : [...asked],
    changeSince: timing[sources.timing].changeSince,
  });

/**
 * Returns the decision for every possible initiator, starting from the raw readings. A test shows that the evidence
 * does not depend on the initiator.
 */
export const decideFor = (sources: Sources, all: readonly Initiator[]): Decision[] => {
  const looked = evidenceOf(sources, 'automatic');
  return all.map((asked) => {
    const evidence = asked === 'automatic' ? looked : { ...looked, trigger: 'manual' as const, override: [...asked] };
    return decide(evidence, sessions.policy, now);
  });
};

export interface WalkResult {
  readonly rows: number;
  /** The number of rows by initiator and decision. */
  readonly counts: Readonly<Record<string, number>>;
  /** The first few rows whose decision differs from the rules. */
  readonly wrong: readonly object[];
}

/** Compares the decision for each combination, and for everyone who may start a run, with the rules. */
export const walk = (all: Iterable<Sources>): WalkResult => {
  const counts: Record<string, number> = {};
  const wrong: object[] = [];
  let rows = 0;
  for (const sources of all)
    for (const [index, { action: decided, reason }] of decideFor(sources, initiators).entries()) {
      const asked = initiators[index] ?? 'automatic';
      const expected = expectedAction(sources, asked);
      const outcome = `${asked === 'automatic' ? 'automatic' : 'by people'} ${decided}`;
      rows += 1;
      counts[outcome] = (counts[outcome] ?? 0) + 1;
      if ((decided !== expected || reason === '') && wrong.length < 20)
        wrong.push({ sources, asked, decided, expected });
    }
  return { rows, counts, wrong };
};
