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
import { epochOfPass } from '../../state/next-epoch.ts';
import type { Observation } from '../../state/observation.ts';
import {
  highestPublished,
  publishedHere,
  publishedHosts,
  rememberHosts,
  rivals,
} from '../../state/published-parameter.ts';
import { isReported } from '../../state/reported-endpoints.ts';
import type { Hold, ReconcileAction } from '../action.ts';
import type { Pass, Planned, ReconcilePorts } from '../pass.ts';
import { stopIfConfiguredOtherwise } from './deployment-guard.ts';

interface Work extends Planned {
  readonly action: Exclude<ReconcileAction, Hold>;
  readonly pass: Pass;
}

/**
 * Applies an action under the datastore's claim. The claim of a run that only waits is taken over, and given back after
 * a repair. If the switch forbids the action, this returns what is left undone. The switch is read again before each
 * change, because half a minute may have passed: this throws `SwitchedOff` if it was turned off meanwhile.
 */
export const applyAction = async (ports: ReconcilePorts, work: Work): Promise<string | undefined> => {
  const { action, observation, pass } = work;
  // An upgrade must not page whoever has turned automation off. The new parameters wait until it is on.
  const isDue = work.copies.differ && (!work.copies.addsAddresses || mayAct(observation.automation));
  const ahead = action.kind === 'settled' && isDue ? ifReported(work, publishedHere(observation)) : undefined;
  if (action.kind === 'settled' && !ahead && !needsDnsChange(work, action.parameter)) return undefined;
  if (!mayAct(observation.automation)) return describeAction(work, ahead);

  const claim = newClaim(reconcileOwner(pass.requestId), ports.clock.now());
  const found = observation.incident.claim;
  if (!(await ports.journal.claim(pass.name, { claim, from: found }))) throw new ClaimLost('another run was faster');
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
    // Without its claim, a run that asks people would be replaced by another, which asks them again.
    if (found?.yielding && keepsEpoch(work)) await ports.journal.claim(pass.name, { claim: found, from: claim });
    else await ports.journal.release(pass.name, claim.owner);
  }
  return undefined;
};

const keepsEpoch = ({ action, observation }: Work): boolean =>
  action.kind === 'settled' ||
  (action.kind === 'copy' && sameEpoch(publishedHere(observation)?.epoch, action.parameter.epoch));

/** A repair passes on what a parameter holds, and anybody with the permission may have written that (N23). */
const ifReported = ({ observation }: Work, parameter: PublishedEndpoint | undefined): PublishedEndpoint | undefined =>
  parameter && isReported(parameter, observation.reported) ? parameter : undefined;

const needsDnsChange = (work: Work, parameter: PublishedEndpoint | undefined): boolean =>
  ifReported(work, parameter) !== undefined && (work.readiness.isTtlTooLong || dnsDiffers(work.observation, parameter));

const describeAction = ({ action, observation }: Work, ahead: PublishedEndpoint | undefined): string => {
  if (action.kind === 'copy') return `${action.parameter.primaryRegion} is to be published here`;
  if (action.kind !== 'settled') return `${observation.here} is to be published`;
  return ahead ? 'the plain parameters are to be written' : 'the DNS record is to be changed';
};

/** Makes the plain parameters agree with `ahead`, and the DNS record with `parameter`. */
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
    throw new RecordUnresolved(`${dns.record} is right in ${dns.zone}, and does not resolve so in this network`);
};

/** An error about the DNS record itself keeps its own name. Any other failed call becomes `RecordNotChanged`. */
const repairDnsRecord = async (
  ports: ReconcilePorts,
  work: Work,
  parameter: PublishedEndpoint,
): Promise<DnsUpdated> => {
  const { datastore } = work.observation;
  try {
    return await pointDnsRecord(ports, work, parameter);
  } catch (cause) {
    const isNamed = cause instanceof RecordConflict || cause instanceof RecordBusy || cause instanceof Superseded;
    throw isNamed ? cause : new RecordNotChanged({ datastore, parameter, cause });
  }
};

/** Copies another Region's parameter. Throws if ElastiCache does not confirm its endpoints. */
const copy = async (ports: ReconcilePorts, observation: Observation, parameter: PublishedEndpoint): Promise<void> => {
  const { here, name, datastore } = observation;
  try {
    await confirmEndpoints(ports, { datastore, parameter });
  } catch (error) {
    const mine = publishedHere(observation);
    if (!mine || !sameEpoch(mine.epoch, parameter.epoch)) throw error;
    // If the copy here is right, somebody edited the original, and only its Region has something to correct.
    return confirmEndpoints(ports, { datastore, parameter: mine });
  }
  await stopWhileOff(ports, observation);
  await publishParameter(ports, { here, datastore, parameter });
  await ports.journal.rememberEpoch(name, parameter.epoch);
};

/** Takes a new epoch for this Region, and notes it in the journal. */
const acceptIntent = async (
  ports: ReconcilePorts,
  { pass, observation, memory }: Work,
  kind: Intent['kind'],
): Promise<Intent> => {
  await stopIfConfiguredOtherwise(ports, pass, observation);
  const { here } = observation;
  const intent = {
    epoch: epochOfPass({ ...observation, memory }),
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

/** Publishes this Region under an intent's epoch: first the parameter, then the key in the cache, then the DNS record. */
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
  await ports.journal.noteProgress(name, intent.epoch, { publishedAt: ports.clock.now().toISOString() });
  await announcePublication(ports, observation, parameter);
  // A Region that was dark a moment ago is not waited for again.
  const regions = rivals(observation).filter((region) => published.get(region)?.outcome === 'answered');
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
