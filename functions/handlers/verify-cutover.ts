import { functions } from '../aws/functions.ts';
import { parameters } from '../aws/parameters.ts';
import { secrets } from '../aws/secrets.ts';
import { AnotherRegionPromoted, PublicationFailed, SwitchedOff, VerificationFailed } from '../contract/errors.ts';
import type { Verification } from '../contract/execution.ts';
import type { Fence } from '../contract/fence.ts';
import { names } from '../contract/names.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { getLastPromotionCheck, type RunState, StepInput } from '../contract/run-state.ts';
import type { Settings } from '../contract/settings.ts';
import type { Announcement } from '../contract/touch.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';
import { findAnnouncementProblem } from '../publication/announcement.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { describeCaughtError, getCaughtErrorMessage } from '../shared/errors.ts';
import { describeCommandFailure } from '../shared/redis-errors.ts';
import { touchCaches } from '../state/io/touch-caches.ts';
import { getAnnouncement } from '../state/local-region.ts';
import { throwIfRedriven } from '../state/lock.ts';
import { type DatastoreContext, getDatastore } from '../state/observation.ts';
import { isSamePublishedValue, parsePublished } from '../state/published-parameter.ts';
import { markVerified } from '../state/targets.ts';
import { renewFence, verifyFence } from '../switchover/io/fence.ts';

type HandlerPorts = Pick<Ports, 'clock' | 'functions' | 'parameters' | 'secrets'>;

/**
 * Task state `VerifyCutover`: reads the parameter back, and then writes and reads through the exact endpoint that it
 * contains.
 *
 * It fails only because of the parameter, the cache, or a switchover that ElastiCache reverted. A DNS record or a key
 * in the cache that could not be updated is a difference, which degrades the outcome. Changes only a canary key, the
 * heartbeat and a switchover's fence. Safe to retry.
 */
export const verifyCutover =
  (ports: HandlerPorts, { config, region: localRegion }: Settings) =>
  async ({ state, redrive }: StepInput): Promise<Verification> => {
    const { run } = state;
    throwIfRedriven({ run, redrive });
    const datastore = getDatastore(config, run.datastore);
    const check = getLastPromotionCheck(state);
    if (check?.isAhead && check.failure !== undefined) throw new AnotherRegionPromoted(check.detail);
    const expected = getRunPublication(state);
    const readResult = parsePublished(
      await ports.parameters.read(localRegion, names.endpointParameter(run.datastore)),
      run.datastore,
    );
    if (readResult.outcome !== 'answered')
      throw new VerificationFailed(`the parameter could not be read back: ${readResult.detail}`);
    if (!readResult.value || !isSamePublishedValue(readResult.value, expected))
      throw new VerificationFailed('the parameter does not contain the published value');

    const context = { localRegion, name: run.datastore, datastore };
    const announcement = await verifyWrite(ports, context, readResult.value);
    const verifiedAt = ports.clock.now().toISOString();
    const fence = await endFence(ports, context, { state, parameter: readResult.value });
    // A few seconds have passed, and the fence may be broken because the new primary has since failed.
    if (fence?.broken !== undefined) await verifyWrite(ports, context, readResult.value);
    const { differences, ...codes } = listDifferences(state);
    const primaryKeyProblem = announcement && findAnnouncementProblem(announcement, expected.epoch);
    return {
      verifiedAt,
      differences: primaryKeyProblem
        ? [...differences, `${primaryKeyProblem}, so its clients have not moved`]
        : differences,
      ...codes,
      ...(fence && { fence }),
    };
  };

/**
 * Writes the way that clients do, and returns the value of the key in the cache. Throws `VerificationFailed` if the
 * write fails.
 *
 * Also writes the new primary's first heartbeat, because `Probe` may not run for another two minutes. If this Region
 * went down before then, the reported loss would count from the previous primary's last heartbeat.
 */
const verifyWrite = async (
  ports: HandlerPorts,
  { localRegion, name, datastore }: DatastoreContext,
  published: PublishedEndpoint,
): Promise<Announcement | undefined> => {
  // The parameter contains exactly what this run built from ElastiCache's response.
  const parameter = markVerified(published);
  const touchResult = await touchCaches(ports, {
    localRegion,
    name,
    datastore,
    parameter,
    localParameter: parameter,
    writesHeartbeat: true,
  });
  const remote = valueOrUndefined(touchResult)?.remote;
  const failure = touchResult.outcome === 'answered' ? describeCommandFailure(remote) : touchResult.detail;
  if (!remote?.wrote) throw new VerificationFailed(`a write through the published endpoint failed: ${failure}`);
  return getAnnouncement(touchResult);
};

/**
 * How long to wait for the old primary to become a replica, which may be a few seconds after the promotion. Clients are
 * no longer waiting at this point.
 */
const maxDemotionWaitMs = 15_000;

/**
 * Finishes a switchover after clients have been pointed to this Region. The old primary keeps its fence until it is a
 * replica, because that shows whether any writes were lost. If it takes too long, its fence expires automatically.
 */
const endFence = async (
  ports: HandlerPorts,
  context: DatastoreContext,
  { state, parameter }: { state: RunState; parameter: PublishedEndpoint },
): Promise<Fence | undefined> => {
  const check = getLastPromotionCheck(state);
  if (!check?.fence) return undefined;
  const deadline = ports.clock.now().getTime() + maxDemotionWaitMs;
  let fence = await renewFence(ports, context, check.fence);
  while (fence.demotedAt === undefined && fence.broken === undefined && ports.clock.now().getTime() < deadline) {
    await ports.clock.sleep(1000);
    fence = await renewFence(ports, context, fence);
  }
  return verifyFence(ports, context, { fence, parameter, end: deadline });
};

const getRunPublication = ({ publication }: RunState): PublishedEndpoint => {
  const parameters = publication?.[0];
  if (parameters && 'record' in parameters) return parameters.record;
  const failure = parameters?.failed;
  if (failure?.Error === 'SwitchedOff') throw new SwitchedOff(getCaughtErrorMessage(failure));
  if (!failure) throw new PublicationFailed('nothing was published');
  throw new PublicationFailed(
    `${failure.Error === 'PublicationFailed' ? '' : `${failure.Error}: `}${getCaughtErrorMessage(failure)}`,
  );
};

const listDifferences = ({ publication }: RunState): Pick<Verification, 'differences' | 'differenceCodes'> => {
  const dns = publication?.[1];
  if (!dns || !('failed' in dns)) return { differences: [] };
  const difference = `the DNS record was not changed: ${describeCaughtError(dns.failed)}`;
  return { differences: [difference], differenceCodes: ['RecordNotChanged'] };
};

export const verifyCutoverStep = step(StepInput, { clock, functions, parameters, secrets }, verifyCutover);
export const handler = toLambdaHandler(verifyCutoverStep);
