import { ClaimLost, RecordBusy, RecordConflict, RecordUnresolved, Superseded } from '../../contract/errors.ts';
import type { DnsUpdated } from '../../contract/execution.ts';
import type { Intent } from '../../contract/journal.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import { dnsDiffers } from '../../publication/dns-change.ts';
import { announcePublication } from '../../publication/io/announce.ts';
import { confirmEndpoints } from '../../publication/io/confirm-endpoints.ts';
import { changeDnsRecord, RecordNotChanged, readMemberHosts } from '../../publication/io/dns-record.ts';
import { nudge } from '../../publication/io/nudge.ts';
import { buildOwnParameter } from '../../publication/io/own-parameter.ts';
import { publishParameter, writePlainCopies } from '../../publication/io/parameter.ts';
import { sameEpoch } from '../../shared/epoch.ts';
import { mayAct } from '../../state/automation-switch.ts';
import { newClaim, reconcileOwner } from '../../state/claim.ts';
import { stopWhileOff } from '../../state/io/preconditions.ts';
import { choosePassEpoch } from '../../state/next-epoch.ts';
import type { Observation } from '../../state/observation.ts';
import {
  highestPublished,
  otherMemberRegions,
  publishedHere,
  publishedHosts,
  rememberHosts,
} from '../../state/published-parameter.ts';
import { isReported } from '../../state/reported-endpoints.ts';
import type { Hold, ReconcileAction } from '../action.ts';
import type { Pass, PlannedPass, ReconcilePorts } from '../pass.ts';
import { stopIfConfigurationDiffers } from './deployment-guard.ts';

interface Work extends PlannedPass {
  readonly action: Exclude<ReconcileAction, Hold>;
  readonly pass: Pass;
}

/**
 * Applies an action while holding the datastore's lock. If a waiting run holds the lock, it is taken over and returned
 * after a repair. If the automation switch forbids the action, returns a description of what was not done. The switch
 * is re-read before each change, because half a minute may have passed, and `SwitchedOff` is thrown if it was turned
 * off in the meantime.
 */
export const applyAction = async (ports: ReconcilePorts, work: Work): Promise<string | undefined> => {
  const { action, observation, pass } = work;
  // An upgrade must not page an operator who has turned automation off, so the new parameters wait until it is on
  // again.
  const isDue = work.copies.differ && (!work.copies.addsAddresses || mayAct(observation.automation));
  const ahead = action.kind === 'settled' && isDue ? ifReported(work, publishedHere(observation)) : undefined;
  if (action.kind === 'settled' && !ahead && !needsDnsChange(work, action.parameter)) return undefined;
  if (!mayAct(observation.automation)) return describeAction(work, ahead);

  const claim = newClaim(reconcileOwner(pass.requestId), ports.clock.now());
  const found = observation.incident.claim;
  if (!(await ports.journal.claim(pass.name, { claim, from: found })))
    throw new ClaimLost('another run acquired the lock first');
  try {
    if (action.kind === 'settled') await repair(ports, work, { parameter: action.parameter, ahead });
    else if (action.kind === 'copy') await copy(ports, observation, action.parameter);
    else
      await publish(
        ports,
        work,
        action.kind === 'finish' ? observation.incident.intent : await acceptIntent(ports, work, action.kind),
      );
  } finally {
    // Without its lock, a run that is waiting for approval would be replaced by another run, which would request
    // approval again.
    if (found?.yielding && keepsEpoch(work)) await ports.journal.claim(pass.name, { claim: found, from: claim });
    else await ports.journal.release(pass.name, claim.owner);
  }
  return undefined;
};

const keepsEpoch = ({ action, observation }: Work): boolean =>
  action.kind === 'settled' ||
  (action.kind === 'copy' && sameEpoch(publishedHere(observation)?.epoch, action.parameter.epoch));

/** A repair propagates the parameter's value, which anyone with write permission could have set (N23). */
const ifReported = ({ observation }: Work, parameter: PublishedEndpoint | undefined): PublishedEndpoint | undefined =>
  parameter && isReported(parameter, observation.reported) ? parameter : undefined;

const needsDnsChange = (work: Work, parameter: PublishedEndpoint | undefined): boolean =>
  ifReported(work, parameter) !== undefined && (work.readiness.isTtlTooLong || dnsDiffers(work.observation, parameter));

const describeAction = ({ action, observation }: Work, ahead: PublishedEndpoint | undefined): string => {
  if (action.kind === 'copy') return `${action.parameter.primaryRegion} needs to be published in this Region`;
  if (action.kind !== 'settled') return `${observation.here} needs to be published`;
  return ahead ? 'the plain parameters need to be written' : 'the DNS record needs to be updated';
};

/** Updates the plain parameters and the DNS record, each to match the value that is given for it. */
const repair = async (
  ports: ReconcilePorts,
  work: Work,
  { parameter, ahead }: Record<'parameter' | 'ahead', PublishedEndpoint | undefined>,
): Promise<void> => {
  const { observation, readiness, copies } = work;
  const { here, datastore } = observation;
  if (ahead) {
    await stopWhileOff(ports, observation);
    await writePlainCopies(ports.parameters, {
      here,
      datastore,
      parameter: ahead,
      addsAddresses: copies.addsAddresses,
    });
  }
  if (!parameter || !needsDnsChange(work, parameter)) return;
  await stopWhileOff(ports, observation);
  const { outcome } = await repairDnsRecord(ports, work, parameter);
  const { dns } = datastore;
  if (outcome === 'already-so' && !readiness.isTtlTooLong && dns !== 'none')
    throw new RecordUnresolved(
      `${dns.record} is correct in ${dns.zone} but does not resolve correctly in this network`,
    );
};

/** An error about the DNS record itself keeps its name. Any other failed call becomes `RecordNotChanged`. */
const repairDnsRecord = async (
  ports: ReconcilePorts,
  work: Work,
  parameter: PublishedEndpoint,
): Promise<DnsUpdated> => {
  const { datastore } = work.observation;
  try {
    return await pointDnsRecord(ports, work, parameter);
  } catch (cause) {
    const keepsName = cause instanceof RecordConflict || cause instanceof RecordBusy || cause instanceof Superseded;
    throw keepsName ? cause : new RecordNotChanged({ datastore, parameter, cause });
  }
};

/** Copies another Region's parameter. Throws if ElastiCache does not confirm its endpoints. */
const copy = async (ports: ReconcilePorts, observation: Observation, parameter: PublishedEndpoint): Promise<void> => {
  const { here, name, datastore } = observation;
  try {
    await confirmEndpoints(ports, { datastore, parameter });
  } catch (error) {
    const local = publishedHere(observation);
    if (!local || !sameEpoch(local.epoch, parameter.epoch)) throw error;
    // If the local copy is correct, the original was edited, and only the original's Region needs to correct it.
    return confirmEndpoints(ports, { datastore, parameter: local });
  }
  await stopWhileOff(ports, observation);
  await publishParameter(ports, { here, datastore, parameter });
  await ports.journal.rememberEpoch(name, parameter.epoch);
};

/** Allocates a new epoch for this Region and records it in the journal. */
const acceptIntent = async (
  ports: ReconcilePorts,
  { pass, observation, memory }: Work,
  kind: Intent['kind'],
): Promise<Intent> => {
  await stopIfConfigurationDiffers(ports, pass, observation);
  const { here } = observation;
  const intent = {
    epoch: choosePassEpoch({ ...observation, memory }),
    owner: reconcileOwner(pass.requestId),
    from: here,
    to: here,
    calledAt: ports.clock.now().toISOString(),
    kind,
    replaces: publishedHosts(observation),
    ...observation.ahead,
  };
  if (!(await ports.journal.accept(pass.name, intent))) throw new ClaimLost('the epoch was taken by another run');
  return intent;
};

/**
 * Publishes this Region's endpoint with an intent's epoch: first the parameter, then the key in the cache, then the DNS
 * record.
 */
const publish = async (ports: ReconcilePorts, work: Work, intent: Intent | undefined): Promise<void> => {
  if (!intent) return;
  const { action, observation } = work;
  const { here, name, datastore, published } = observation;
  const parameter = await buildOwnParameter(ports, {
    here,
    name,
    datastore,
    intent: { ...intent, ...observation.ahead },
    previous: (action.kind === 'adopt' && action.previous) || highestPublished(observation),
  });
  await stopWhileOff(ports, observation);
  await publishParameter(ports, { here, datastore, parameter });
  await ports.journal.recordProgress(name, intent.epoch, { publishedAt: ports.clock.now().toISOString() });
  await announcePublication(ports, observation, parameter);
  // Do not wait again for a Region that was unreachable a moment ago.
  const regions = otherMemberRegions(observation).filter((region) => published.get(region)?.outcome === 'answered');
  await nudge(ports, { regions, datastore: name });
  if (datastore.dns === 'none') return;
  await stopWhileOff(ports, observation);
  await pointDnsRecord(ports, work, parameter).catch((cause: unknown) => {
    throw new RecordNotChanged({ datastore, parameter, cause });
  });
};

const pointDnsRecord = (
  ports: ReconcilePorts,
  { observation, memory }: Work,
  parameter: PublishedEndpoint,
): Promise<DnsUpdated> =>
  changeDnsRecord(ports, {
    datastore: observation.datastore,
    parameter,
    known: [...rememberHosts(memory?.knownHosts, observation), ...(observation.incident.intent?.replaces ?? [])],
    readMore: () => readMemberHosts(ports, observation),
  });
