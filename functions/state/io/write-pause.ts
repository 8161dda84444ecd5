import type { CacheAddress } from '../../contract/fence.ts';
import type { Incident } from '../../contract/journal.ts';
import type { PauseRequest, PauseResponse, WritePause } from '../../contract/write-pause.ts';
import type { Ports } from '../../ports.ts';
import { attemptOrUnknown } from '../../shared/call-result.ts';
import type { MemberView } from '../../views.ts';
import type { DatastoreContext } from '../observation.ts';
import { buildLocalTarget } from '../targets.ts';
import { findActivePause } from '../write-pause.ts';

export type PausePorts = Pick<Ports, 'clock' | 'functions' | 'journal' | 'secrets'>;

type PauseCall = Omit<PauseRequest, 'datastore' | 'target'> & { readonly at: CacheAddress };

/** Invokes this Region's `FenceCache`. Never rejects: a failed invocation is a response without nodes. */
export const invokePause = async (
  { functions, secrets }: Pick<PausePorts, 'functions' | 'secrets'>,
  { localRegion, name, datastore: { access } }: DatastoreContext,
  { at: { host, port, cluster }, nodes, ...request }: PauseCall,
): Promise<PauseResponse> => {
  const result = await attemptOrUnknown(async () => {
    // The caller's check has just used the cached credentials, and has read them again if they failed.
    const credentials = secrets.getCached?.(name) ?? (await secrets.credentials(name, localRegion));
    const { tls, ca } = access;
    const target = { host, port, cluster, tls, ...(ca && { ca }), ...(credentials && { credentials }) };
    const identities = nodes.map(({ process, stream }) => ({ process, stream }));
    return functions.pause({ datastore: name, target, nodes: identities, ...request });
  });
  return result.outcome === 'answered' ? result.value : { nodes: [], detail: `FenceCache: ${result.detail}` };
};

/**
 * Resumes writes, and then deletes the record, or replaces it with `ended`. Returns false if a node may still be
 * paused. The record then stays, so that the next pass tries again.
 */
export const endPause = async (
  ports: PausePorts,
  context: DatastoreContext,
  { pause, ended }: { readonly pause: WritePause; readonly ended?: WritePause | undefined },
): Promise<boolean> => {
  const { nodes } = await invokePause(ports, context, { at: pause.at, nodes: pause.nodes, act: 'resume' });
  if (!pause.nodes.every(({ shard }) => nodes.some((node) => node.shard === shard))) return false;
  await ports.journal.updateWritePause(context.name, { from: pause, to: ended });
  return true;
};

/**
 * Ends the pause of a cluster that a run is about to promote or publish. A paused replica does not apply its primary's
 * writes, and would lose them in a promotion. Never rejects, because the test writes show whether it has worked.
 */
export const endPauseForRun = async (
  ports: PausePorts,
  context: DatastoreContext & { readonly incident: Incident },
): Promise<void> => {
  const pause = findActivePause(context.incident, ports.clock.now().getTime());
  if (pause) await attemptOrUnknown(() => endPause(ports, context, { pause }));
};

/**
 * Unpauses the nodes of an old primary that have become replicas, whoever paused them. A pause outlives a demotion, and
 * keeps the node from replicating. Never rejects.
 */
export const resumeReplicas = async (
  ports: Pick<PausePorts, 'functions' | 'secrets'>,
  context: DatastoreContext,
  member: MemberView | undefined,
): Promise<void> => {
  const at = member && buildLocalTarget(member, { access: context.datastore.access, credentials: undefined });
  if (at) await invokePause(ports, context, { at, act: 'resumeReplicas', nodes: [] });
};
