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
import { deployed } from '../middleware/deployed.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';
import { findAnnouncementProblem } from '../publication/announcement.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { describeCaught, errorMessage } from '../shared/errors.ts';
import { describeCommandFailure } from '../shared/redis-errors.ts';
import { stopIfRedriven } from '../state/claim.ts';
import { touchCaches } from '../state/io/touch-caches.ts';
import { getAnnouncement } from '../state/local-region.ts';
import { type DatastoreContext, getDatastore } from '../state/observation.ts';
import { parsePublished, samePublished } from '../state/published-parameter.ts';
import { asReported } from '../state/targets.ts';
import { proveFence, renewFence } from '../switchover/io/fence.ts';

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
  (ports: HandlerPorts, { config, region: here }: Settings) =>
  async ({ state, redrive }: StepInput): Promise<Verification> => {
    const { run } = state;
    stopIfRedriven({ run, redrive });
    const datastore = getDatastore(config, run.datastore);
    const check = getLastPromotionCheck(state);
    if (check?.isAhead && check.failure !== undefined) throw new AnotherRegionPromoted(check.detail);
    const expected = publishedByRun(state);
    const read = parsePublished(
      await ports.parameters.read(here, names.endpointParameter(run.datastore)),
      run.datastore,
    );
    if (read.outcome !== 'answered')
      throw new VerificationFailed(`the parameter could not be read back: ${read.detail}`);
    if (!read.value || !samePublished(read.value, expected))
      throw new VerificationFailed('the parameter does not contain the published value');

    const subject = { here, name: run.datastore, datastore };
    const announcement = await writeThrough(ports, subject, read.value);
    const verifiedAt = ports.clock.now().toISOString();
    const fence = await endFence(ports, subject, { state, parameter: read.value });
    // A few seconds have passed, and the fence may be broken because the new primary has since failed.
    if (fence?.broken !== undefined) await writeThrough(ports, subject, read.value);
    const { differences, ...codes } = listDifferences(state);
    const unannounced = announcement && findAnnouncementProblem(announcement, expected.epoch);
    return {
      verifiedAt,
      differences: unannounced ? [...differences, `${unannounced}, so its clients have not moved`] : differences,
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
const writeThrough = async (
  ports: HandlerPorts,
  { here, name, datastore }: DatastoreContext,
  published: PublishedEndpoint,
): Promise<Announcement | undefined> => {
  // The parameter contains exactly what this run built from ElastiCache's response.
  const parameter = asReported(published);
  const touched = await touchCaches(ports, { here, name, datastore, parameter, localParameter: parameter, beat: true });
  const remote = valueIfAnswered(touched)?.remote;
  const why = touched.outcome === 'answered' ? describeCommandFailure(remote) : touched.detail;
  if (!remote?.wrote) throw new VerificationFailed(`a write through the published endpoint failed: ${why}`);
  return getAnnouncement(touched);
};

/**
 * How long to wait for the old primary to become a replica, which may be a few seconds after the promotion. Clients are
 * no longer waiting at this point.
 */
const demotedWithinMs = 15_000;

/**
 * Finishes a switchover after clients have been pointed to this Region. The old primary keeps its fence until it is a
 * replica, because that shows whether any writes were lost. If it takes too long, its fence expires automatically.
 */
const endFence = async (
  ports: HandlerPorts,
  subject: DatastoreContext,
  { state, parameter }: { state: RunState; parameter: PublishedEndpoint },
): Promise<Fence | undefined> => {
  const check = getLastPromotionCheck(state);
  if (!check?.fence) return undefined;
  const end = ports.clock.now().getTime() + demotedWithinMs;
  let fence = await renewFence(ports, subject, check.fence);
  while (fence.demotedAt === undefined && fence.broken === undefined && ports.clock.now().getTime() < end) {
    await ports.clock.sleep(1000);
    fence = await renewFence(ports, subject, fence);
  }
  return proveFence(ports, subject, { fence, parameter, end });
};

const publishedByRun = ({ publication }: RunState): PublishedEndpoint => {
  const parameters = publication?.[0];
  if (parameters && 'record' in parameters) return parameters.record;
  const failed = parameters?.failed;
  if (failed?.Error === 'SwitchedOff') throw new SwitchedOff(errorMessage(failed));
  if (!failed) throw new PublicationFailed('nothing was published');
  throw new PublicationFailed(
    `${failed.Error === 'PublicationFailed' ? '' : `${failed.Error}: `}${errorMessage(failed)}`,
  );
};

const listDifferences = ({ publication }: RunState): Pick<Verification, 'differences' | 'differenceCodes'> => {
  const dns = publication?.[1];
  if (!dns || !('failed' in dns)) return { differences: [] };
  const difference = `the DNS record was not changed: ${describeCaught(dns.failed)}`;
  return { differences: [difference], differenceCodes: ['RecordNotChanged'] };
};

export const verifyCutoverStep = step(StepInput, { clock, functions, parameters, secrets }, verifyCutover);
export const handler = deployed(verifyCutoverStep);
