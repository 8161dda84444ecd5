import { Approval } from '../../functions/contract/approval.ts';
import type { Run } from '../../functions/contract/execution.ts';
import type { DatastoreLock, Incident, Intent } from '../../functions/contract/journal.ts';
import type { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import type { RunState } from '../../functions/contract/run-state.ts';
import { canonicalJson } from '../../functions/state/published-parameter.ts';
import { endpointParameter, type Stage, switchParameter } from './ports.ts';
import { ago, east, endpointOf, instant, now, west } from './sessions.ts';

export const arnOf = (name: string): string => `arn:aws:states:us-west-2:111122223333:execution:failover:${name}`;
export const executionOf = (name: string): Run['execution'] => ({ id: arnOf(name), name, startedAt: instant(now) });

/** A run as `OpenIncident` returns it. */
export const aRun = (parts: Partial<Run> = {}): Run => ({
  datastore: 'sessions',
  mode: 'failover',
  trigger: 'automatic',
  requestedBy: 'alarm',
  override: [],
  execution: executionOf('run-1'),
  openedAt: instant(now),
  claim: 'held',
  waits: { poll: 1, approval: 900 },
  ...parts,
});

export const claimBy = (owner: string, parts: Partial<DatastoreLock> = {}): DatastoreLock => ({
  owner,
  since: instant(now),
  yielding: false,
  ...parts,
});

/** The promotion of us-west-2 that `run-1` called five minutes ago, and never published. */
export const promotedIntent: Intent = {
  epoch: { counter: 2, region: west },
  owner: arnOf('run-1'),
  from: east,
  to: west,
  calledAt: instant(ago(300)),
  kind: 'promote',
  replaces: [endpointOf(east)],
};

/** Gives a run the claim on the datastore, and returns the state that the next step gets. */
export const holding = ({ ports }: Stage, run: Run = aRun(), parts: Partial<RunState> = {}): RunState => {
  setIncident(ports.journal.incidents, { claim: claimBy(run.execution.id) });
  return { run, ...parts };
};

export const setIncident = (incidents: Map<string, Incident>, parts: Partial<Incident>): void => {
  incidents.set('sessions', { ...incidents.get('sessions'), ...parts, datastore: 'sessions' });
};

export const incidentOf = ({ ports }: Stage): Incident | undefined => ports.journal.incidents.get('sessions');

/** `run-1` holds the claim and has recorded its promotion call for us-west-2, by default five minutes ago. */
export const afterCall = (it: Stage, parts: Partial<Intent> = {}): Stage => {
  const intent = { ...promotedIntent, ...parts };
  setIncident(it.ports.journal.incidents, { claim: claimBy(intent.owner), intent, epoch: intent.epoch });
  return it;
};

/** A change to a stage, for the rows of a `test.each` table. */
export type Change = (it: Stage) => unknown;

export const setAutomationSwitch =
  (word: string): Change =>
  ({ ports, settings }) =>
    ports.parameters.set(settings.region, switchParameter, word);

export const claimedBy =
  (owner: string, parts: Partial<DatastoreLock> = {}): Change =>
  ({ ports }) =>
    setIncident(ports.journal.incidents, { claim: claimBy(owner, parts) });

export const publishedAs =
  (record: PublishedEndpoint, region = west): Change =>
  ({ ports }) =>
    ports.parameters.set(region, endpointParameter, canonicalJson(record));

export const really =
  (parts: Partial<Stage['reality']>): Change =>
  ({ reality }) =>
    Object.assign(reality, parts);

export const fails =
  (call: string): Change =>
  ({ hooks }) =>
    hooks.fail(call);

export const dataArrives: Change = ({ reality }) => Object.assign(reality, { position: reality.position + 1 });

export const unclaimed: Change = ({ ports }) => setIncident(ports.journal.incidents, { claim: undefined });

/** The approval that a page asks operators to send, with a name filled in. */
export const approvalIn = (page: string, approvedBy = 'grace'): Approval => {
  const [, output = '{}'] = /--task-output '([^']+)'/.exec(page) ?? [];
  return Approval.parse({ ...JSON.parse(output), approvedBy });
};
