import { ClaimLost, RecordBusy, RecordConflict, RecordUnresolved, Superseded } from '../../contract/errors.ts';
import type { DnsUpdated } from '../../contract/execution.ts';
import type { Intent } from '../../contract/journal.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import { isDnsOutOfSync } from '../../publication/dns-change.ts';
import { announcePublication } from '../../publication/io/announce.ts';
import { confirmEndpoints } from '../../publication/io/confirm-endpoints.ts';
import { changeDnsRecord, RecordNotChanged, readMemberHosts } from '../../publication/io/dns-record.ts';
import { buildPrimaryParameter } from '../../publication/io/local-parameter.ts';
import { publishParameter, writePlainCopies } from '../../publication/io/parameter.ts';
import { triggerReconcile } from '../../publication/io/trigger-reconcile.ts';
import { isSameEpoch } from '../../shared/epoch.ts';
import { mayAct } from '../../state/automation-switch.ts';
import { requireAutomationOn } from '../../state/io/preconditions.ts';
import { createLock, getReconcileOwner } from '../../state/lock.ts';
import { choosePassEpoch } from '../../state/next-epoch.ts';
import type { Observation } from '../../state/observation.ts';
import {
  findUnplannedMoveTime,
  getHighestEpochParameter,
  getLocalParameter,
  listOtherMemberRegions,
  listPublishedHosts,
  updateKnownHosts,
} from '../../state/published-parameter.ts';
import { isReported } from '../../state/reported-endpoints.ts';
import type { Hold, ReconcileAction } from '../action.ts';
import type { Pass, PlannedPass, ReconcilePorts } from '../pass.ts';
import { throwIfConfigurationDiffers } from './deployment-guard.ts';

interface ActionContext extends PlannedPass {
  readonly action: Exclude<ReconcileAction, Hold>;
  readonly pass: Pass;
}

/**
 * Applies an action while holding the datastore's lock. If a waiting run holds the lock, it is taken over and returned
 * after a repair. If the automation switch forbids the action, returns a description of what was not done. The switch
 * is re-read before each change, because half a minute may have passed, and `SwitchedOff` is thrown if it was turned
 * off in the meantime.
 */
export const applyAction = async (ports: ReconcilePorts, context: ActionContext): Promise<string | undefined> => {
  const { action, observation, pass } = context;
  // An upgrade must not page an operator who has turned automation off, so the new parameters wait until it is on
  // again.
  const isDue = context.copies.isOutOfSync && (!context.copies.lacksOnlyAddresses || mayAct(observation.automation));
  const copySource =
    action.kind === 'settled' && isDue ? keepIfReported(context, getLocalParameter(observation)) : undefined;
  if (action.kind === 'settled' && !copySource && !needsDnsChange(context, action.parameter)) return undefined;
  if (!mayAct(observation.automation)) return describeAction(context, copySource);

  const lock = createLock(getReconcileOwner(pass.requestId), ports.clock.now());
  const existingLock = observation.incident.claim;
  if (!(await ports.journal.acquireLock(pass.name, { lock, from: existingLock })))
    throw new ClaimLost('another run acquired the lock first');
  try {
    if (action.kind === 'settled')
      await repairPublication(ports, context, { parameter: action.parameter, ahead: copySource });
    else if (action.kind === 'copy') await copyParameter(ports, observation, action.parameter);
    else
      await publishLocalEndpoint(
        ports,
        context,
        action.kind === 'finish' ? observation.incident.intent : await acceptIntent(ports, context, action.kind),
      );
  } finally {
    // Without its lock, a run that is waiting for approval would be replaced by another run, which would request
    // approval again.
    if (existingLock?.yielding && keepsEpoch(context))
      await ports.journal.acquireLock(pass.name, { lock: existingLock, from: lock });
    else await ports.journal.release(pass.name, lock.owner);
  }
  return undefined;
};

const keepsEpoch = ({ action, observation }: ActionContext): boolean =>
  action.kind === 'settled' ||
  (action.kind === 'copy' && isSameEpoch(getLocalParameter(observation)?.epoch, action.parameter.epoch));

/** A repair propagates the parameter's value, which anyone with write permission could have set (N23). */
const keepIfReported = (
  { observation }: ActionContext,
  parameter: PublishedEndpoint | undefined,
): PublishedEndpoint | undefined => (parameter && isReported(parameter, observation.reported) ? parameter : undefined);

const needsDnsChange = (context: ActionContext, parameter: PublishedEndpoint | undefined): boolean =>
  keepIfReported(context, parameter) !== undefined &&
  (context.readiness.isTtlTooLong || isDnsOutOfSync(context.observation, parameter));

const describeAction = ({ action, observation }: ActionContext, copySource: PublishedEndpoint | undefined): string => {
  if (action.kind === 'copy') return `${action.parameter.primaryRegion} needs to be published in this Region`;
  if (action.kind !== 'settled') return `${observation.localRegion} needs to be published`;
  return copySource ? 'the plain parameters need to be written' : 'the DNS record needs to be updated';
};

/** Updates the plain parameters and the DNS record, each to match the value that is given for it. */
const repairPublication = async (
  ports: ReconcilePorts,
  context: ActionContext,
  { parameter, ahead: copySource }: Record<'parameter' | 'ahead', PublishedEndpoint | undefined>,
): Promise<void> => {
  const { observation, readiness, copies } = context;
  const { localRegion, datastore } = observation;
  if (copySource) {
    await requireAutomationOn(ports, observation);
    await writePlainCopies(ports.parameters, {
      localRegion,
      datastore,
      parameter: copySource,
      lacksOnlyAddresses: copies.lacksOnlyAddresses,
    });
  }
  if (!parameter || !needsDnsChange(context, parameter)) return;
  await requireAutomationOn(ports, observation);
  const { outcome } = await repairDnsRecord(ports, context, parameter);
  const { dns } = datastore;
  if (outcome === 'already-so' && !readiness.isTtlTooLong && dns !== 'none')
    throw new RecordUnresolved(
      `${dns.record} is correct in ${dns.zone} but does not resolve correctly in this network`,
    );
};

/** An error about the DNS record itself keeps its name. Any other failed call becomes `RecordNotChanged`. */
const repairDnsRecord = async (
  ports: ReconcilePorts,
  context: ActionContext,
  parameter: PublishedEndpoint,
): Promise<DnsUpdated> => {
  const { datastore } = context.observation;
  try {
    return await updateDnsRecord(ports, context, parameter);
  } catch (cause) {
    const keepsName = cause instanceof RecordConflict || cause instanceof RecordBusy || cause instanceof Superseded;
    throw keepsName ? cause : new RecordNotChanged({ datastore, parameter, cause });
  }
};

/** Copies another Region's parameter. Throws if ElastiCache does not confirm its endpoints. */
const copyParameter = async (
  ports: ReconcilePorts,
  observation: Observation,
  parameter: PublishedEndpoint,
): Promise<void> => {
  const { localRegion, name, datastore } = observation;
  try {
    await confirmEndpoints(ports, { datastore, parameter });
  } catch (error) {
    const local = getLocalParameter(observation);
    if (!local || !isSameEpoch(local.epoch, parameter.epoch)) throw error;
    // If the local copy is correct, the original was edited, and only the original's Region needs to correct it.
    return confirmEndpoints(ports, { datastore, parameter: local });
  }
  await requireAutomationOn(ports, observation);
  await publishParameter(ports, { localRegion, datastore, parameter });
  await ports.journal.storeEpoch(name, parameter.epoch);
};

/** Allocates a new epoch for this Region and records it in the journal. */
const acceptIntent = async (
  ports: ReconcilePorts,
  { pass, observation, state }: ActionContext,
  kind: Intent['kind'],
): Promise<Intent> => {
  await throwIfConfigurationDiffers(ports, pass, observation);
  const { localRegion } = observation;
  const movedAt = findUnplannedMoveTime(observation.incident.intent, getHighestEpochParameter(observation));
  const intent = {
    epoch: choosePassEpoch({ ...observation, state }),
    owner: getReconcileOwner(pass.requestId),
    from: localRegion,
    to: localRegion,
    calledAt: ports.clock.now().toISOString(),
    kind,
    replaces: listPublishedHosts(observation),
    ...observation.ahead,
    ...(movedAt && { movedAt }),
  };
  if (!(await ports.journal.accept(pass.name, intent))) throw new ClaimLost('the epoch was taken by another run');
  return intent;
};

/**
 * Publishes this Region's endpoint with an intent's epoch: first the parameter, then the key in the cache, then the DNS
 * record.
 */
const publishLocalEndpoint = async (
  ports: ReconcilePorts,
  context: ActionContext,
  intent: Intent | undefined,
): Promise<void> => {
  if (!intent) return;
  const { action, observation } = context;
  const { localRegion, name, datastore, published } = observation;
  const parameter = await buildPrimaryParameter(ports, {
    localRegion,
    name,
    datastore,
    intent: { ...intent, ...observation.ahead },
    previous: (action.kind === 'adopt' && action.previous) || getHighestEpochParameter(observation),
  });
  await requireAutomationOn(ports, observation);
  await publishParameter(ports, { localRegion, datastore, parameter });
  await ports.journal.recordProgress(name, intent.epoch, { publishedAt: ports.clock.now().toISOString() });
  await announcePublication(ports, observation, parameter);
  // Do not wait again for a Region that was unreachable a moment ago.
  const regions = listOtherMemberRegions(observation).filter((region) => published.get(region)?.outcome === 'answered');
  await triggerReconcile(ports, { regions, datastore: name });
  if (datastore.dns === 'none') return;
  await requireAutomationOn(ports, observation);
  await updateDnsRecord(ports, context, parameter).catch((cause: unknown) => {
    throw new RecordNotChanged({ datastore, parameter, cause });
  });
};

const updateDnsRecord = (
  ports: ReconcilePorts,
  { observation, state }: ActionContext,
  parameter: PublishedEndpoint,
): Promise<DnsUpdated> =>
  changeDnsRecord(ports, {
    datastore: observation.datastore,
    parameter,
    knownHosts: [...updateKnownHosts(state?.knownHosts, observation), ...(observation.incident.intent?.replaces ?? [])],
    readMoreHosts: () => readMemberHosts(ports, observation),
  });
