import { matchesHandlerName } from '../../sandbox/faults.ts';
import type { Entry } from '../../sandbox/history.ts';
import type { Stage } from '../stage/stage.ts';

export const second = 1_000;
export const minute = 60_000;
export const hour = 60 * minute;

/** The steps of an automatic failover that have a function, in their order. */
export const automaticSteps = [
  'OpenIncident',
  'AssessHealth',
  'PromoteRegion',
  'CheckPromotion',
  'PublishParameters',
  'UpdateDns',
  'VerifyCutover',
  'CloseIncident',
] as const;
export type AutomaticStep = (typeof automaticSteps)[number];

/** `PromoteRegion` as a part of a scenario's name. */
export const kebab = (step: string): string => step.replace(/(?<=[a-z])(?=[A-Z])/g, '-').toLowerCase();

/** The primary Region goes down. */
export const losePrimary = (stage: Stage): void => stage.network.blackout(stage.primary);

/** Waits until a Region publishes itself: by default the preferred one. */
export const untilPublished = (stage: Stage, region = stage.preferred, within = hour): Promise<void> =>
  stage.until(`${region} publishes itself`, () => stage.see.published(region)?.primaryRegion === region, { within });

/** The epoch that a Region publishes, in the form stored in the key. */
export const epochIn = ({ see }: Stage, region: string): string => {
  const epoch = see.published(region)?.epoch;
  return epoch ? `${epoch.counter} ${epoch.region}` : 'no epoch';
};

/** Waits until the key in a Region's cache holds a value. */
export const untilKey = (stage: Stage, { region = stage.primary, value = '', within = 0 }): Promise<void> =>
  stage.until(`the key in ${region} contains ${value}`, () => stage.see.announced(region) === value, { within });

/** Waits until every Region sees the Global Datastore as `available`, which it is some minutes after a promotion. */
export const untilSettled = ({ until, elasticache, regions }: Stage): Promise<void> =>
  until(
    'the Global Datastore is available',
    () => regions.every((region) => elasticache.view(elasticache.id, region)?.status === 'available'),
    { within: hour },
  );

/** The primary Region goes down, the preferred one is promoted and published, and a minute passes. */
export const failOverPrimary = async (stage: Stage): Promise<void> => {
  losePrimary(stage);
  await untilPublished(stage);
  await stage.advance(minute);
};

/** Returns a function that reports whether a Region has requested approval since this call. */
const watchForRequest = (stage: Stage, region: string): (() => boolean) => {
  const from = stage.see.pages(region).length;
  const isRequest = ({ detail }: Entry): boolean => String(detail?.subject).startsWith('APPROVE?');
  return () => stage.see.pages(region).slice(from).some(isRequest);
};

/** Waits until a Region requests approval. An earlier request does not count. */
export const untilApprovalRequested = (stage: Stage, region = stage.preferred): Promise<void> =>
  stage.until(`people in ${region} are asked`, watchForRequest(stage, region), { within: hour });

/**
 * Like `untilPublished`, but approves if approval is requested first. That happens if the possible loss exceeds the
 * limit.
 */
export const untilPublishedWithApproval = async (stage: Stage, region = stage.preferred): Promise<void> => {
  const isPublished = (): boolean => stage.see.published(region)?.primaryRegion === region;
  const isAsked = watchForRequest(stage, region);
  await stage.until('published, or people are asked', () => isPublished() || isAsked(), { within: hour });
  if (!isPublished()) await stage.people.approve(region, 'ann');
  await untilPublished(stage, region);
};

/**
 * Lets a long idle period pass. Clients stay active, but schedules fire only in the last five minutes, to save
 * computation.
 */
export const quietly = async (stage: Stage, ms: number): Promise<void> => {
  const scheduled = ['Probe', 'Reconcile'].flatMap((name) => stage.regions.map((region) => ({ name, region })));
  for (const { name, region } of scheduled) stage.functions.setSchedule(region, name, false);
  await stage.advance(ms - 5 * minute);
  for (const { name, region } of scheduled) stage.functions.setSchedule(region, name, true);
  await stage.advance(5 * minute);
};

/** Waits until any page contains the words, including pages from before this call. */
export const untilPaged = (stage: Stage, words: string, within = hour): Promise<void> =>
  stage.until(
    `a page says: ${words}`,
    () => stage.see.pages().some(({ detail }) => `${detail?.subject} ${detail?.message}`.includes(words)),
    { within },
  );

/** Lets time pass, and throws if the primary has moved in the meantime. */
export const staysFor = async (stage: Stage, ms: number): Promise<void> => {
  const before = stage.see.writer();
  await stage.advance(ms);
  const after = stage.see.writer();
  if (after !== before) throw new Error(`${after} took over from ${before}, and nothing was to be promoted`);
};

/** The steps of a run before it has recorded a promotion call in the journal. */
const beforeTheCall: readonly string[] = ['OpenIncident', 'AssessHealth', 'RequestApproval'];

/**
 * Acts once, after a step has returned and before the next step makes any call. Before the promotion call, only the run
 * that holds the claim counts. After it, only the run that made the call counts.
 */
export const afterStep = (
  stage: Stage,
  { step, region = stage.preferred }: { readonly step: string; readonly region?: string },
  act: (entry: Entry) => void | Promise<void>,
): void => {
  const unfollow = stage.history.follow((entry) => {
    if (entry.kind !== 'function' || entry.region !== region || entry.detail?.phase !== 'answered') return;
    if (!matchesHandlerName(entry.name, step)) return;
    const { claim, intent } = stage.see.incident(region);
    const owner = beforeTheCall.includes(step) ? claim?.owner : intent?.owner;
    if (!owner?.endsWith(`:${entry.detail?.execution}`)) return;
    unfollow();
    stage.after(0, () => act(entry));
  });
};

/** Performs an action and ignores a rejection by AWS. */
export const attempt = async (deed: () => Promise<unknown>): Promise<void> => {
  await deed().catch(() => {});
};

/** Returns the execution that is currently running in a Region. Throws if there is none. */
export const runningIn = (stage: Stage, region = stage.preferred): string => {
  const running = stage.see.executions(region).findLast(({ status }) => status === 'RUNNING');
  if (!running) throw new Error(`nothing runs in ${region}`);
  return running.arn;
};
