import { readFileSync } from 'node:fs';
import { names } from '../../../functions/contract/names.ts';
import { type CallSite, matchesHandlerName } from '../../../sandbox/faults.ts';
import type { Entry } from '../../../sandbox/history.ts';
import type { Stage } from '../stage.ts';

/**
 * The function for a restore step crashes. Then either its retry succeeds, every retry also crashes, or someone stops
 * the run.
 */
export interface Interruption {
  readonly step: string;
  readonly moment: 'before its effect' | 'after its effect';
  readonly sequel: (typeof sequels)[number];
}

export const sequels = ['is retried', 'keeps dying', 'is stopped'] as const;

const workflow = new URL('../../../state-machines/restore.asl.json', import.meta.url);
const states: Record<string, { readonly Resource?: string }> = JSON.parse(readFileSync(workflow, 'utf8')).States;
const steps = Object.keys(states).filter((name) => states[name]?.Resource === `\${${name}}`);

/** The other steps change nothing. */
const effects: Readonly<Record<string, CallSite>> = {
  CreateCluster: { service: 'elasticache', operation: 'CreateReplicationGroup' },
  PublishCache: { service: 'ssm', operation: 'PutParameter' },
  CloseRestore: { service: 'sns', operation: 'Publish' },
};

export const interruptions: readonly Interruption[] = steps.flatMap((step) =>
  (['before its effect', 'after its effect'] as const)
    .filter((moment) => moment === 'before its effect' || step in effects)
    .flatMap((moment) => sequels.map((sequel) => ({ step, moment, sequel }))),
);

export const wordsOf = ({ step, moment, sequel }: Interruption): string => `${step} dies ${moment}, and ${sequel}`;

/**
 * Interrupts the next restore that reaches the step, excluding dry runs and tests. `onDeath` receives the run's ARN
 * when the function first crashes. The returned function disarms the interruption.
 */
export const interruptRestore = (stage: Stage, how: Interruption, onDeath: (arn: string) => void): (() => void) => {
  const { step, moment, sequel } = how;
  let run: { readonly arn: string; readonly name: string; readonly region: string } | undefined;
  let hasDied = false;
  let disarm = (): void => {};
  const unfollow = stage.history.follow((entry) => {
    const { kind, name, region = '', detail } = entry;
    if (!run && kind === 'state' && name === step) {
      run = realRestoreOf(stage, entry);
      const site = { ...effects[step], function: step, from: region, times: 1 };
      if (run && moment === 'after its effect') disarm = stage.faults.add(site, { kind: 'crash-after' });
    }
    if (!run || region !== run.region || !detail) return;
    if (kind === 'execution' && detail.execution === run.name && name !== 'RUNNING') {
      disarm();
      // A held run has no effect after which it could crash, but the next run may.
      run = undefined;
      if (hasDied) end();
    }
    if (!run || kind !== 'function' || !matchesHandlerName(name, step)) return;
    if (detail.phase === 'start' && (hasDied || moment === 'before its effect')) stage.functions.kill(region, step);
    if (detail.phase !== 'end' || detail.functionError === undefined || hasDied) return;
    hasDied = true;
    const { arn } = run;
    onDeath(arn);
    if (sequel !== 'keeps dying') end();
    // A run cannot be stopped in a Region that is not responding.
    if (sequel === 'is stopped') stage.after(0, () => stage.people.stop(arn).catch(() => {}));
  });
  const end = (): void => {
    unfollow();
    disarm();
  };
  return end;
};

const realRestoreOf = ({ see, history, datastore }: Stage, { region, detail }: Entry) => {
  const run = see.executions(region).find(({ name }) => name === detail?.execution);
  const start = history.entries.findLast(
    (entry) => entry.kind === 'execution' && entry.region === region && entry.detail?.execution === run?.name,
  );
  const { cache, dryRun, test } = JSON.parse(String(start?.detail?.input ?? '{}'));
  const isRestore = String(start?.detail?.stateMachine).endsWith(names.restore) && cache === datastore;
  return isRestore && !dryRun && !test ? run : undefined;
};
