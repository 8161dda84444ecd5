import path from 'node:path';
import { Cleanup, SandboxError } from '../sandbox/world/options.ts';
import { cacheName, startNameResolution } from './client-settings/names.ts';
import { firstPort, type Nodes, startCluster, startPlain } from './client-settings/nodes.ts';
import { go, java, python } from './client-settings/toolchains.ts';
import {
  type Cells,
  clusterTrials,
  plainTrials,
  recoveryTimeoutSeconds,
  type Trial,
  wrongName,
} from './client-settings/trials.ts';
import { Writers } from './client-settings/writers.ts';
import { type BuiltToolchain, buildWith } from './clients/toolchain.ts';
import { adminCredentials, Servers } from './production/servers.ts';
import { printTable, type Row } from './table.ts';

/** A client with a comma in its name omits some of the settings in docs/clients.md, to show why they are needed. */
const languages = [
  { toolchain: go, plain: ['go-redis'], cluster: ['go-redis cluster', 'go-redis cluster, as if plain'] },
  {
    toolchain: java,
    plain: ['Jedis', 'Jedis, timeouts only', 'Lettuce', 'Lettuce, timeouts only', 'Spring Data Redis'],
    cluster: ['Jedis cluster', 'Jedis cluster, timeouts only', 'Lettuce cluster'],
  },
  { toolchain: python, plain: [], cluster: ['redis-py cluster'] },
];

/** A kind of cache and the clients to test against it. */
interface Setup<N extends Nodes> {
  readonly start: (servers: Servers) => Promise<N>;
  readonly programs: readonly { readonly built: BuiltToolchain; readonly clients: readonly string[] }[];
}

/**
 * Tests the settings that docs/clients.md recommends for standard clients, on real servers with TLS and authentication.
 */
export const clientSettings = async (): Promise<void> => {
  const ready: ((typeof languages)[number] & { readonly built: BuiltToolchain })[] = [];
  for (const language of languages) {
    const built = await buildWith(language.toolchain, `settings-${language.toolchain.language}`);
    if ('missing' in built) console.log(built.missing);
    else ready.push({ ...language, built });
  }
  const programsFor = (kind: 'plain' | 'cluster'): Setup<Nodes>['programs'] =>
    ready.map(({ built, [kind]: clients }) => ({ built, clients })).filter(({ clients }) => clients.length > 0);
  const [plain, cluster] = [programsFor('plain'), programsFor('cluster')];
  if (plain.length > 0)
    printTable(
      'Clients that use a single DNS name',
      await buildRows({ start: startPlain, programs: plain }, plainTrials),
    );
  if (cluster.length === 0) return;
  const versions = ready.flatMap(({ built }) => Object.entries(built.versions)).map((entry) => entry.join(' '));
  printTable('Clients in cluster mode', await buildRows({ start: startCluster, programs: cluster }, clusterTrials), [
    'Each client sends ten INCR commands per second. "Executed" is the most times that the server ran any one command.',
    `The other times are measured from the failover, or the start of the migration, until the client resumes writing.\n"Not back" means that it did not resume within ${recoveryTimeoutSeconds} s.`,
    'A frozen or silent server is a stopped process whose host still accepts connections.',
    `Versions: ${versions.join(', ')}.`,
  ]);
};

const buildRows = async <N extends Nodes>(setup: Setup<N>, trials: readonly Trial<N>[]): Promise<readonly Row[]> => {
  const columns: Cells[] = [];
  for (const trial of [...trials, wrongName]) columns.push(await runTrial(setup, trial));
  return setup.programs
    .flatMap(({ clients }) => clients)
    .map((client) => Object.assign({ client }, ...columns.map((cells) => cells(client))));
};

/** Each trial gets its own servers and processes. */
const runTrial = async <N extends Nodes>({ start, programs }: Setup<N>, trial: Trial<N>): Promise<Cells> => {
  const cleanup = new Cleanup();
  try {
    const servers = new Servers([cacheName]);
    cleanup.add(() => servers.stop());
    const nodes = await start(servers);
    const names = await startNameResolution(path.dirname(servers.certificate.caFile), firstPort);
    cleanup.add(names.close);
    names.pointTo(nodes.primary.ip);
    const writers = new Writers(
      programs.map(({ built, clients }) => ({ command: built.command(names.hostsFile), clients })),
      {
        CACHE_HOST: trial === wrongName ? nodes.primary.ip : cacheName,
        CACHE_PORT: String(nodes.primary.port),
        CACHE_USER: adminCredentials.username,
        CACHE_PASSWORD: adminCredentials.password,
        CACHE_CA_FILE: servers.certificate.caFile,
        NAME_SERVER: names.nameServer,
      },
    );
    cleanup.add(() => writers.stop());
    const [failingClient] = trial === wrongName ? [] : await writers.steady(0, 60);
    if (failingClient)
      throw new SandboxError(
        `${failingClient} cannot write: ${writers.of(failingClient).at(-1)?.error ?? 'no output'}`,
      );
    return await trial({ ...nodes, writers, names });
  } finally {
    await cleanup.run();
  }
};
