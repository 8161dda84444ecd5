import type { Datastore } from '../../../functions/contract/config.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { describeConfigDrift, readDeployed } from '../../aws/deployed.ts';
import { fetchCacheAccess, getSandboxAddress } from '../../aws/sandbox.ts';
import { type ChangeOptions, openSession, type Session } from '../../aws/session.ts';
import { terminal } from '../../output/terminal.ts';
import { columns, indented, type Line } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import { formatStartInstructions, getListenAddressWarning } from './instructions.ts';
import type { ProxyPlan } from './plan.ts';
import { generateProxyFiles } from './proxy-files.ts';
import { findChangedProxyFiles, hasProxy, writeProxyFiles } from './proxy-folder.ts';
import { readPlan, resolveProxiedDatastore } from './read-plan.ts';

type Options = ChangeOptions & { readonly to: string };

/** Writes the HAProxy files to a folder. Does not change anything in AWS or read any secrets. Throws `UsageError`. */
export const writeProxy = async (requestedName: string | undefined, options: Options): Promise<void> => {
  const { to, dryRun } = options;
  if (to === '') throw new UsageError('--to: expected a folder, such as proxy');
  const session = await openSession(options);
  const namedDatastore = resolveProxiedDatastore(session.config, requestedName);
  const [name, datastore] = namedDatastore;
  const basePlan = await readPlan(session, namedDatastore);
  const sandbox = options.sandbox ? await fetchCacheAccess(getSandboxAddress(options.port), name) : undefined;
  const plan = {
    ...basePlan,
    ...(sandbox && { ca: sandbox.ca, nameserver: sandbox.nameserver, addresses: sandbox.addresses }),
  };
  const changedFiles = findChangedProxyFiles(to, generateProxyFiles(plan));
  const hadProxyFiles = hasProxy(to);
  if (!dryRun) writeProxyFiles(to, changedFiles);

  const write = [...changedFiles.keys()];
  if (session.output === 'json')
    terminal.printData({ datastore: name, folder: to, members: plan.members, tls: plan.tls, write });
  else if (dryRun && write.length > 0) terminal.print(...write.map((file) => `Would write ${file}`));
  else {
    const result = write.length > 0 ? `Wrote the proxy files for ${name} to ${to}` : `${to} is up to date`;
    const startOptions = { folder: to, usesAuth: datastore.access.auth !== 'none', sandbox, environment: process.env };
    const restartLines = hadProxyFiles && write.length > 0 ? [restartNotice, ''] : [];
    terminal.print(...formatResultLines(result, plan), '', ...restartLines, ...formatStartInstructions(startOptions));
    for (const text of getListenAddressWarning(process.env)) terminal.printMessage({ text, style: 'warn' });
  }
  const warnings = [
    ...getConnectivityWarnings(datastore),
    ...(sandbox ? [sandboxNotice] : await readDeploymentWarnings(session, plan)),
  ];
  for (const text of warnings) terminal.printMessage({ text, style: 'warn' });
};

const formatResultLines = (result: string, { members, tls }: ProxyPlan): readonly Line[] => [
  `${result}. The members, ${tls ? 'with' : 'without'} TLS:`,
  ...columns(members.map(({ region, host, port }) => [region, `${host}:${port}`])).map(indented),
];

const restartNotice = 'A running proxy keeps using its old files. Copy the whole folder to each proxy and restart it.';

const sandboxNotice =
  'These files work only with this sandbox, where the proxy can reach every Region. Regenerate them each time you start a sandbox.';

const getConnectivityWarnings = ({ network }: Datastore): readonly string[] => {
  const isolatedRegions = Object.entries(network).flatMap(([region, { reachesOthers }]) =>
    reachesOthers ? [] : [region],
  );
  if (isolatedRegions.length === 0) return [];
  return [
    `The configuration does not set reachesOthers in ${isolatedRegions.join(' and ')}. A proxy follows a failover only if it can reach the new primary: docs/peering.md#the-proxy`,
  ];
};

/** The local file may set `announcePrimary` even though the deployed configuration does not. */
const readDeploymentWarnings = async (
  session: Session,
  { datastore, members }: ProxyPlan,
): Promise<readonly string[]> => {
  const deployedStates = await Promise.all(members.map(({ region }) => readDeployed(session, region, datastore)));
  const driftedRegions = members
    .filter((_, index) => valueOrUndefined(deployedStates[index])?.isOther)
    .map(({ region }) => region);
  if (driftedRegions.length === 0) return [];
  return [`${describeConfigDrift(driftedRegions)} The proxy follows a failover only if announcePrimary is deployed.`];
};
