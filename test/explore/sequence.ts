import type { Config } from '../../functions/contract/config.ts';
import { hasServices } from '../../functions/contract/ecs-services.ts';
import { diceFor, oneOf } from '../simulation/dice.ts';
import type { Act } from './act.ts';
import { acts, type Moment, moments, outages, takeoverActs } from './acts.ts';
import { type Answers, drawAnswers } from './answers.ts';
import {
  cachePlots,
  copyPlots,
  interruptedPlots,
  interruptedSparePlots,
  restoreTest,
  sparePlots,
} from './data-plots.ts';
import { classify, drawClass } from './fault-model.ts';
import { hasGameDays, hasSeveralCaches, hasSpares, isDatastore, isServerless, originalOf } from './fits.ts';
import type { Owner } from './fixed-host.ts';
import { addPagerFault, drawIncidentChapters } from './incident-plots.ts';
import { unknownClient, unknownJob } from './move-acts.ts';
import { getShareOfMoves, moveChapters, wayHomeChapters } from './move-plots.ts';
import { hardMoves, lastResort } from './moves.ts';
import { plainActs } from './parameter-acts.ts';
import { cacheActs, degradations, losses, outageDay, routineActs } from './plots.ts';
import { lostRegionChapters } from './region-plots.ts';
import { interruptionActs } from './restore-acts.ts';
import { ownersActs, serviceActs } from './service-acts.ts';

/** One action in a chapter. Each step has its own timing, independent of the other steps. */
export interface Step {
  /** The ID of an act. */
  readonly act: string;
  /** The datastore or cache that it affects. Default: the first. */
  readonly of?: string;
  /** The Region that it affects. 0 is the one that clients use when the chapter begins, and the others follow. */
  readonly region: number;
  readonly after: Moment;
  readonly seconds: number;
  /** How many minutes a fault lasts. 0: until the chapter ends. `lasting`: until the story ends. */
  readonly minutes: number | 'lasting';
}

export interface Chapter {
  readonly steps: readonly Step[];
  /** How long the chapter continues after the last step, in minutes. */
  readonly lastsMinutes: number;
  /**
   * How the on-call engineer handles this chapter's pages. With `approves`, the engineer also follows them, but trusts
   * an outage page without checking the application. If this is not set, nobody reads the pages.
   */
  readonly onCall?: 'follows' | 'approves' | 'declines';
}

/**
 * The script for one run, which `npm run explore -- --sequence JSON` replays. The sequence is its own last chapter.
 * Operator actions and lasting faults carry over between chapters.
 */
export interface Sequence extends Chapter {
  readonly automation: 'auto' | 'approve';
  /** No datastore or cache has a DNS record. */
  readonly dns?: 'none';
  readonly compact?: true;
  /** Each Region has an ECS service, which lists every datastore and cache. */
  readonly ecsServices?: true;
  /** Each backed-up cache has an application with a fixed host, and this kind of owner. */
  readonly fixedHost?: Owner;
  /** A deployment that a rollback revives gets a new date. */
  readonly rollbackRenewsDate?: true;
  /** The name of the deployment. */
  readonly deployment?: string;
  readonly separation?: 'approve';
  /** How AWS handles a serverless cache. Default: the sandbox's behaviour. */
  readonly answers?: Answers;
  readonly before?: readonly Chapter[];
  /** After the last chapter, these clients' Region goes down if `gdf ready` passes for an hour. */
  readonly readinessOf?: string;
  /** After the story has ended, the engineer does what `gdf status` advises. */
  readonly epilogue?: true;
}

/** An epilogue can take as long as the rest of its story. */
const SHARE_OF_EPILOGUES = 0.5;

const delays = [0, 1, 5, 20, 60, 90, 120, 180, 300, 600, 900];

/**
 * Draws a class, and then sequences until one is of that class. The same seed makes the same sequence only as long as
 * the tables of acts are the same, so save a story as its steps.
 */
export const generateSequence = (
  seed: number,
  config: Config,
  { fixedHost }: { readonly fixedHost?: true } = {},
): Sequence => {
  const storyClass = drawClass(diceFor(seed, 'class'));
  const dice = diceFor(seed, 'explore');
  const incidentDraw = { config, dice: diceFor(seed, 'incidents') };
  const ending = diceFor(seed, 'epilogue')() < SHARE_OF_EPILOGUES && { epilogue: true as const };
  for (;;) {
    const draw = { config, dice, tampers: storyClass === 'tampering' };
    const sequence = fixedHost ? drawWithFixedHost(draw) : withIncidentFaults(drawSequence(draw), incidentDraw);
    if (classify(chaptersOf(sequence)) === storyClass) return { ...sequence, ...ending };
  }
};

type Draw = Pick<Setting, 'config' | 'dice' | 'tampers'>;

const drawSequence = (draw: Draw): Sequence => {
  const { config, dice } = draw;
  // Most stories give each function its own role, so that a step that lacks a permission is denied.
  const layout = dice() < 0.3 ? { compact: true as const } : {};
  const drawn = withLostRegion({ ...generatePlainSequence(draw), ...layout }, draw);
  const shareOfMoves = getShareOfMoves(config);
  if (shareOfMoves > 0 && dice() < shareOfMoves) return withServerless(withMoves(drawn, draw), draw);
  const sequence = withServerless(drawn, draw);
  const isListed = Object.values({ ...config.datastores, ...config.backups }).some(hasServices);
  return isListed || dice() < 0.25 ? withServices(sequence, draw) : sequence;
};

/** A fifth of the stories get a plot about incidents instead of their chapters. In another fifth, a pager topic fails. */
const withIncidentFaults = (sequence: Sequence, draw: Omit<Draw, 'tampers'>): Sequence => {
  const roll = draw.dice();
  const { readinessOf: _, ...settings } = sequence;
  if (roll < 0.2) return withChapters(settings, drawIncidentChapters(draw));
  return roll < 0.4 ? withChapters(sequence, addPagerFault(chaptersOf(sequence), draw)) : sequence;
};

/**
 * These stories have the settings of `gdf init`, and omit the steps that need a DNS record or an ECS service. They have
 * at most three chapters, because they also wait for the incident about the old cluster.
 */
const drawWithFixedHost = (draw: Draw): Sequence => {
  const { config, dice } = draw;
  const networks = Object.values({ ...config.backups }).flatMap(({ network }) => Object.values(network));
  // `gdf move` does not enter an isolated network.
  const plot = networks.some(({ isolated }) => isolated) ? wayHomeChapters : moveChapters;
  const usual = drawSequence(draw);
  const omitted = [...recordActs, ...[...serviceActs, ...plainActs, unknownClient, unknownJob].map(({ id }) => id)];
  const chapters = chaptersOf(dice() < 0.25 ? withServerless(withMoves(usual, draw, plot), draw) : usual)
    .slice(0, 3)
    .map((each) => ({ ...each, steps: each.steps.filter(({ act }) => !omitted.includes(act)) }));
  return {
    ...{ automation: 'approve', dns: 'none', compact: true },
    ...(usual.answers && { answers: usual.answers }),
    fixedHost: oneOf<Owner>(['follows', 'follows', 'overlooks', 'forgets-worker', 'forgets-job'], dice),
    before: chapters.slice(0, -1),
    ...(chapters.at(-1) as Chapter),
  };
};

/** Most stories with several caches lose their Region. */
const withLostRegion = (sequence: Sequence, draw: Draw): Sequence => {
  const { config, dice } = draw;
  if (!hasSeveralCaches(config) || dice() < 0.1) return sequence;
  const lacksDns = sequence.dns === 'none';
  const chapters = lostRegionChapters({
    config,
    dice,
    stepOf: (table, datastore) => stepOf(table, { ...draw, datastore, lacksDns }),
  });
  // The readiness check would only take the Region down again an hour later.
  const { readinessOf: _, ...settings } = sequence;
  return { ...settings, before: chapters.slice(0, -1), ...chapters.at(-1) };
};

/** Keeps the settings, and replaces the chapters with those about `gdf move`. They draw their own faults of ECS. */
const withMoves = ({ readinessOf: _, ...sequence }: Sequence, draw: Draw, plot = moveChapters): Sequence => {
  const lacksDns = sequence.dns === 'none';
  const chapters = plot({
    ...draw,
    stepOf: (table, datastore) => stepOf(table, { ...draw, datastore, lacksDns }),
  });
  return withChapters({ ...sequence, ecsServices: true }, chapters);
};

/**
 * A story with a serverless cache gets a set of assumed AWS behaviours. Half of these stories begin with a restore
 * test, which may prove the cache.
 */
const withServerless = (sequence: Sequence, { config, dice }: Draw): Sequence => {
  const datastore = Object.keys({ ...config.backups }).find((name) => isServerless({ config, datastore: name }));
  if (datastore === undefined) return sequence;
  const tests = dice() < 0.5 ? [{ steps: stepsFor(datastore, restoreTest), lastsMinutes: 3 }] : [];
  return { ...sequence, answers: drawAnswers(dice), before: [...tests, ...(sequence.before ?? [])] };
};

/** Each chapter gets up to three more steps. Most of them wait for a rollout or are active when it begins. */
const withServices = (sequence: Sequence, draw: Draw): Sequence => {
  const { config, dice } = draw;
  const [datastore = ''] = Object.keys({ ...config.datastores, ...config.backups });
  const step = (): Step => ({
    ...stepOf([...serviceActs, ...plainActs], { ...draw, datastore, lacksDns: false }),
    after: oneOf<Moment>(['the beginning', 'the beginning', 'a service was restarted'], dice),
    seconds: oneOf(delays.slice(0, 6), dice),
  });
  const chapters = chaptersOf(sequence).map((chapter) => ({
    ...chapter,
    steps: [
      ...chapter.steps,
      ...Array.from({ length: oneOf([0, 1, 1, 2], dice) }, step),
      ...(dice() < 0.7 ? [ownersStep(chapter.steps[0]?.of ?? datastore, draw)] : []),
    ],
  }));
  return {
    ...{ ...sequence, ecsServices: true, before: chapters.slice(0, -1), ...chapters.at(-1) },
    ...(dice() < 0.5 && { rollbackRenewsDate: true }),
  };
};

/**
 * The step applies to the cache that the chapter may move. An old host exists only after a cutover, so that revert
 * waits for one.
 */
const ownersStep = (of: string, draw: Draw): Step => {
  const { config, dice } = draw;
  const datastore = originalOf({ config, datastore: of }) ?? of;
  const step = stepOf(ownersActs, { ...draw, datastore, lacksDns: false });
  const minutes = oneOf([0, 0, 10, 'lasting'] as const, dice);
  return step.act === 'task-definition-old-host' || dice() < 0.2
    ? { ...step, minutes, after: 'a service was restarted', seconds: oneOf([60, 200, 300, 420], dice) }
    : { ...step, minutes, after: 'the beginning', seconds: 0 };
};

const generatePlainSequence = (draw: Draw): Sequence => {
  const { config, dice } = draw;
  const subjects = Object.keys({ ...config.datastores, ...config.backups });
  const favourite = oneOf(subjects, dice);
  const isOfDatastore = isDatastore({ config, datastore: favourite });
  const lacksDns = !hasTakeover(config, favourite) && dice() < 0.5;
  const separates = isOfDatastore && dice() < 0.1;
  const chapters = Array.from({ length: oneOf([2, 3, 3], dice) }, () =>
    generateEpisode({ ...draw, lacksDns, datastore: dice() < 0.75 ? favourite : oneOf(subjects, dice) }),
  ).flat();
  // Nobody rebuilds the Global Datastore in a story, so a separation comes last.
  if (separates)
    chapters.splice(-1, 1, { steps: stepsFor(favourite, lastResort), lastsMinutes: 20, onCall: 'follows' });
  return {
    ...(lacksDns && { dns: 'none' }),
    ...(separates && { separation: 'approve' }),
    automation: oneOf(['auto', 'approve'], dice),
    before: chapters.slice(0, -1),
    ...(chapters.at(-1) as Chapter),
    ...(dice() < 0.3 && { readinessOf: originalOf({ config, datastore: favourite }) ?? favourite }),
    ...(dice() < 0.5 && { deployment: 'staging' }),
  };
};

const hasTakeover = ({ datastores }: Config, datastore: string): boolean => {
  const dns = datastores[datastore]?.dns;
  return typeof dns === 'object' && dns.takeover !== undefined;
};

const stepsFor = (of: string, steps: readonly Step[]): readonly Step[] => steps.map((step) => ({ ...step, of }));

interface Setting {
  readonly lacksDns: boolean;
  /** Whether acts that tamper may be drawn. */
  readonly tampers: boolean;
  readonly config: Config;
  readonly datastore: string;
  readonly dice: () => number;
}

/**
 * Either one chapter, or a chapter that affects backed-up data or a restore, optionally followed by an outage that
 * tests the backups.
 */
const generateEpisode = (setting: Setting): readonly Chapter[] => {
  const { datastore, dice } = setting;
  const original = originalOf(setting);
  // A copy shares its datastore's clusters and clients.
  const ofClients = { ...setting, datastore: original ?? datastore };
  if (isDatastore(setting) || dice() < (hasSpares(setting) ? 0.35 : 0.5)) return [generateChapter(ofClients)];
  const first = !original && dice() < 0.3 ? interruptedOf(setting) : plottedOf(setting);
  const besides = dice() < 0.4 ? [stepOf(original ? outages : cacheActs, ofClients)] : [];
  const loss: Step = { ...stepOf(losses, ofClients), region: 0, after: 'the beginning', seconds: 0, minutes: 0 };
  const chapters: readonly Chapter[] = [
    { ...first, steps: [...stepsFor(datastore, first.steps), ...besides], onCall: 'follows' },
    { steps: [loss], lastsMinutes: 20, onCall: 'follows' },
  ];
  return chapters.slice(0, oneOf([1, 2, 2], dice));
};

const plottedOf = (setting: Setting): Chapter => {
  const { dice } = setting;
  const plots = originalOf(setting) ? copyPlots : hasSpares(setting) && dice() < 0.6 ? sparePlots : cachePlots;
  return { steps: oneOf<readonly Step[]>(Object.values(plots), dice), lastsMinutes: oneOf([3, 12], dice) };
};

/** A step of a restore dies. The chapter leaves time for a second restore. */
const interruptedOf = (setting: Setting): Chapter => {
  const { minute, steps } = oneOf(hasSpares(setting) ? interruptedSparePlots : interruptedPlots, setting.dice);
  const crash: Step = {
    ...stepOf(interruptionActs, setting),
    after: 'the beginning',
    seconds: minute * 60,
    minutes: 0,
  };
  return { steps: [crash, ...steps], lastsMinutes: 25 };
};

/**
 * Draws an outage, a difficult cutover, one or two lasting degradations, a routine day, a game day with an outage, or
 * up to six random steps with nobody on call.
 */
const generateChapter = (setting: Setting): Chapter => {
  const { config, datastore, dice } = setting;
  const small = isDatastore(setting) ? [...acts, ...(hasTakeover(config, datastore) ? takeoverActs : [])] : cacheActs;
  const some = (count: number): Step[] => Array.from({ length: count }, () => stepOf(small, setting));
  const first = (table: readonly Act[], more: Partial<Step>): Step => ({
    ...stepOf(table, setting),
    ...{ after: 'the beginning', seconds: 0, ...more },
  });
  const standby = 1 + Math.floor(dice() * (config.regions.length - 1));
  const besides = some(oneOf([0, 0, 0, 1, 2], dice));
  const onCall = oneOf(['follows', 'follows', 'follows', 'approves', 'approves', 'declines'] as const, dice);
  if (hasGameDays(setting) && dice() < 0.4) {
    const inPause = (step: Step): Step => ({
      ...step,
      after: 'the secondary was paused',
      seconds: Math.floor(dice() * 260),
    });
    return {
      steps: [first([outageDay], {}), ...some(oneOf([0, 1, 1, 1, 2], dice)).map(inPause)],
      lastsMinutes: 25,
      onCall,
    };
  }
  if (isDatastore(setting) && dice() < 0.25)
    return { steps: [...stepsFor(datastore, oneOf(hardMoves, dice)), ...besides], lastsMinutes: 20, onCall };
  switch (oneOf(['loss', 'loss', 'loss', 'ailment', 'ailment', 'chores', 'chores', 'muddle'] as const, dice)) {
    case 'loss': {
      const minutes = oneOf([0, 0, 0, 0, 10, 'lasting'] as const, dice);
      return { steps: [first(losses, { region: 0, minutes }), ...besides], lastsMinutes: 20, onCall };
    }
    case 'ailment': {
      const steps = oneOf([[0], [0, 120]], dice).map((seconds) =>
        first(degradations, { region: oneOf([0, standby, standby, standby], dice), seconds, minutes: 'lasting' }),
      );
      return { steps: [...steps, ...besides], lastsMinutes: oneOf([5, 20], dice), onCall };
    }
    case 'chores': {
      const region = () => oneOf([0, standby, standby], dice);
      const steps = [0, 420].map((seconds) => first(routineActs, { region: region(), seconds }));
      return { steps: [...steps, ...besides], lastsMinutes: 8, onCall };
    }
    case 'muddle':
      return { steps: [first(small, {}), ...some(Math.floor(dice() * 6))], lastsMinutes: oneOf([3, 15, 15, 80], dice) };
  }
};

const recordActs = ['record-deleted', 'record-changed', 'epoch-record-deleted'];

const stepOf = (table: readonly Act[], setting: Setting): Step => {
  const { config, datastore, dice, lacksDns } = setting;
  const weighted = table
    .filter(({ id }) => !lacksDns || !recordActs.includes(id))
    .filter(({ tampers }) => setting.tampers || !tampers)
    .filter(({ fits }) => fits?.(setting) ?? true)
    .flatMap((act) => Array(act.weight).fill(act));
  const { id, by }: Act = oneOf(weighted, dice);
  return {
    act: id,
    of: datastore,
    region: Math.floor(dice() * config.regions.length),
    after: oneOf(Object.keys(moments) as Moment[], dice),
    seconds: oneOf(delays, dice),
    minutes: by === 'fault' ? oneOf([0, 2, 5, 10], dice) : 0,
  };
};

export const chaptersOf = ({ before = [], steps, lastsMinutes, onCall }: Sequence): readonly Chapter[] => [
  ...before,
  { steps, lastsMinutes, ...(onCall && { onCall }) },
];

/** The same settings with other chapters. There must be at least one. */
export const withChapters = ({ onCall: _, ...settings }: Sequence, chapters: readonly Chapter[]): Sequence => ({
  ...{ ...settings, before: chapters.slice(0, -1) },
  ...chapters.at(-1),
});

/** Simpler variants that may reproduce the same finding, the simplest first. */
const simpler = (sequence: Sequence): readonly Sequence[] => {
  const { readinessOf, ...withoutReadiness } = sequence;
  const chapters = chaptersOf(sequence);
  const told = (those: readonly Chapter[]): Sequence => withChapters(sequence, those);
  const changed = (change: (steps: readonly Step[], at: number) => readonly Step[] | false) =>
    chapters.flatMap((chapter, index) =>
      chapter.steps.flatMap((_, at) => {
        const steps = change(chapter.steps, at);
        return steps ? [told(chapters.with(index, { ...chapter, steps }))] : [];
      }),
    );
  return [
    ...(readinessOf ? [withoutReadiness] : []),
    ...(chapters.length > 1 ? chapters.map((_, index) => told(chapters.toSpliced(index, 1))) : []),
    ...changed((steps, at) => steps.length > 1 && steps.toSpliced(at, 1)),
    ...changed((steps, at) => {
      const step = steps[at] as Step;
      const isFirst = step.after === 'the beginning' && step.seconds === 0;
      return !isFirst && steps.with(at, { ...step, after: 'the beginning', seconds: 0 });
    }),
  ];
};

/** The shortest sequence for which `shows` is still true, found in at most `runs` runs. */
export const shrink = async (
  from: Sequence,
  shows: (sequence: Sequence) => Promise<boolean>,
  runs: number,
): Promise<Sequence> => {
  let left = runs;
  const next = async (sequence: Sequence): Promise<Sequence> => {
    for (const candidate of simpler(sequence)) {
      if (left-- <= 0) return sequence;
      if (await shows(candidate)) return next(candidate);
    }
    return sequence;
  };
  return next(from);
};
