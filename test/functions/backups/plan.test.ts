import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { isClusterDown } from '../../../functions/backups/advice/condition.ts';
import { isSameCluster } from '../../../functions/backups/clusters.ts';
import type { Action, Operation } from '../../../functions/backups/situation/actions.ts';
import { check } from '../../../functions/backups/situation/check.ts';
import { adviseOnOutage } from '../../../functions/backups/situation/outage-advice.ts';
import { type Goal, plan, type Route } from '../../../functions/backups/situation/plan.ts';
import {
  buildSituation,
  findActiveSlot,
  getSlot,
  type Situation,
  type SituationFacts,
} from '../../../functions/backups/situation/situation.ts';
import type { Cluster } from '../../../functions/contract/backup-clusters.ts';
import { toGdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { printed } from '../../support/printed.ts';
import { away, catalog, manifest } from './a-backup.ts';
import { hidden, hides, situationFacts } from './situations.ts';

const goals: readonly Goal[] = ['endOutage', 'recoverKeys', 'goHome'];
const allRoutes = (situation: Situation): readonly Route[] => goals.flatMap((goal) => plan(situation, goal));

/** Holds a rule in situations that are fully known, and in the same ones with some facts hidden. */
const always = (rule: (full: Situation, partial: Situation, facts: SituationFacts) => void): Promise<void> =>
  fc.assert(
    fc.property(situationFacts, hides, (facts, mask) => rule(buildSituation(facts), hidden(facts, mask), facts)),
    { seed: Number(process.env.SEED ?? 42), numRuns: 2000 },
  );

const isOperation = (action: Action): action is Operation =>
  ['restore', 'cutOver', 'move', 'test', 'delete', 'cleanUp'].includes(action.kind);

/** `gdf cleanup` is offered as its dry run, or for a cluster without data, and says itself what it is waiting for. */
const listObstacles = (situation: Situation, step: Action) =>
  isOperation(step) ? check(situation, step.kind === 'cleanUp' ? { ...step, kind: 'delete' } : step).obstacles : [];

const listDeletions = (situation: Situation): readonly Cluster[] =>
  allRoutes(situation).flatMap(({ steps }) =>
    steps.flatMap((step) => (step.kind === 'delete' || step.kind === 'cleanUp' ? step.cluster : [])),
  );

test('the first step of every route has no obstacle', () =>
  always((...situations) => {
    for (const situation of situations.slice(0, 2) as Situation[])
      expect(allRoutes(situation).flatMap(({ steps: [step] }) => listObstacles(situation, step))).toEqual([]);
  }));

/** What is true once an operator has taken a step. */
const take = (facts: SituationFacts, step: Action): SituationFacts => {
  const change = (isChanged: (cluster: Cluster) => boolean, to: object) => ({
    ...facts,
    clusters: facts.clusters.map((each) => (isChanged(each) ? { ...each, ...to } : each)),
  });
  const inRegion = (region: string, to: object) => ({
    ...facts,
    regions: facts.regions.map((each) => (each.region === region ? { ...each, ...to } : each)),
  });
  switch (step.kind) {
    case 'delete':
    case 'cleanUp':
    case 'awaitCluster':
    case 'changeId':
      return change((each) => isSameCluster(each, step.cluster), { view: { value: undefined }, contents: undefined });
    case 'deploySpare':
      return change(({ region }) => region === step.region, { isUnreported: false });
    case 'configure':
      return {
        ...facts,
        cache: { ...facts.cache, restore: { ...facts.cache.restore, [step.region]: Object(catalog.restore[away]) } },
      };
    case 'fixFindings':
      return inRegion(step.region, { findings: { value: [] } });
    case 'awaitRun':
      return { ...facts, run: undefined };
    case 'test':
      return { ...facts, isUnproven: false };
    default:
      return facts;
  }
};

test('each step of a route has no obstacle once the earlier ones are done, and none occurs twice', () =>
  always((situation, _, facts) => {
    for (const { steps } of allRoutes(situation)) {
      expect(new Set(steps.map((step) => JSON.stringify(step))).size).toBe(steps.length);
      // Nobody knows what a Region that could not be read is going to show.
      const known = steps.some(({ kind }) => kind === 'awaitRegion') ? [] : steps;
      let [now, backup]: [SituationFacts, string | undefined] = [facts, undefined];
      for (const step of known) {
        if (step.kind === 'chooseBackup') backup = getChoice(situation, step.region);
        const chosen = step.kind === 'restore' && backup ? { ...step, backup } : step;
        // Nobody can be rolling back in a Region that had no restore configured.
        const left = listObstacles(buildSituation(now), chosen).filter(
          ({ code }) => code !== 'WasDeleted' || now.cache === facts.cache,
        );
        expect(left.map(({ code }) => `${code} in ${JSON.stringify(steps)}`)).toEqual([]);
        now = take(now, step);
      }
    }
  }));

const getChoice = ({ regions }: Situation, region: string): string => {
  const { backups } = { ...regions.find((each) => each.region === region) };
  return (typeof backups === 'object' && backups.value.at(-1)?.name) || manifest.backup;
};

test('a route ends with its target, or with a dry run that no other dry run needs to follow', () =>
  always((situation, partial) => {
    for (const { steps, target } of [situation, partial].flatMap(allRoutes)) {
      const last = steps.at(-1);
      expect((last?.kind === 'preview' ? last.of : last)?.kind).toBe(target.kind);
    }
    // With every fact at hand, a dry run remains only where the operator must see a risk, or a prerequisite comes first.
    for (const { steps, obstacles, risks } of plan(situation, 'endOutage'))
      if (steps[0].kind === 'preview' && !getSlot(situation, steps[0].of.to).isActive)
        expect([obstacles, risks.some(({ code }) => ['Data', 'ClientWrites'].includes(code))]).toEqual([[], true]);
  }));

const listWorking = (situation: Situation): readonly Operation[] =>
  situation.slots
    .flatMap((to) => [{ kind: 'restore', to } as const, { kind: 'cutOver', to } as const])
    .filter((operation) => check(situation, operation).obstacles.length === 0);

test('if any restore or cutover would work, one is offered', () =>
  always((...situations) => {
    for (const situation of situations.slice(0, 2) as Situation[]) {
      const { active, run } = situation;
      const isWaiting = run !== undefined || findActiveSlot(situation)?.state === 'creating';
      if (!active || !isClusterDown(active.condition) || isWaiting || listWorking(situation).length === 0) continue;
      expect(
        plan(situation, 'endOutage').some(
          ({ obstacles, target }) => obstacles.length === 0 && ['restore', 'cutOver', 'resume'].includes(target.kind),
        ),
      ).toBe(true);
      expect(adviseOnOutage(situation).offers.some((offer) => 'input' in offer)).toBe(true);
    }
  }));

test('hiding a fact never adds a deletion', () =>
  always((situation, partial) => {
    const outageDeletions = (each: Situation) =>
      plan(each, 'endOutage').flatMap(({ steps }) => steps.filter(({ kind }) => kind === 'delete'));
    // A restore that was stopped, or a cluster that is being created, is a reason to wait that an observer may not see.
    const facts = { ...situation, stopped: undefined };
    if (findActiveSlot(situation)?.state !== findActiveSlot(partial)?.state) return;
    expect(outageDeletions(facts)).toEqual(expect.arrayContaining(outageDeletions({ ...partial, stopped: undefined })));
  }));

test('no route deletes a foreign cluster, or one that clients may use', () =>
  always((situation, partial) => {
    for (const cluster of [situation, partial].flatMap(listDeletions)) {
      const { state, isActive, isPublished } = getSlot(situation, cluster);
      expect(state).not.toBe('foreign');
      if (state !== 'failed') expect([isActive, isPublished]).toEqual([false, false]);
    }
  }));

test('the advice for an outage never sends the operator to gdf status or gdf ready, and deletes only what a route does', () =>
  always((...situations) => {
    for (const situation of situations.slice(0, 2) as Situation[]) {
      const { action, facts, offers } = adviseOnOutage(situation);
      const commands = offers.flatMap((offer) =>
        'input' in offer
          ? [toGdfCommand(offer), ...(offer.prerequisites ?? []).map(({ command }) => command)]
          : [offer.command],
      );
      const text = [action, ...facts, ...commands].map(printed).join('\n');
      expect(text).not.toMatch(/gdf (status|ready)|undefined/);
      const deleted = [...text.matchAll(/delete-\S+ --region \S+ --\S+ (\S+)/g)].map(([, id]) => id);
      expect(listDeletions(situation).map(({ id }) => id)).toEqual(expect.arrayContaining(deleted));
    }
  }));
