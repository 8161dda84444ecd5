import { namesIn } from '../../functions/contract/deployment.ts';
import { awayOf } from '../../functions/contract/game-day-setup.ts';
import { names } from '../../functions/contract/names.ts';
import type { DatastoreServers, World } from '../world.ts';
import { cachesWithClients, servedOf } from './backed-up-caches.ts';

/** The connection details of a running sandbox, as printed by `up --json`. */
export interface AddressCard {
  readonly endpoint: string;
  readonly account: string;
  readonly regions: readonly string[];
  readonly dns: { readonly host: string; readonly port: number };
  /** The address of each endpoint, by datastore or cache and then by endpoint name. */
  readonly redis: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** The datastores and caches with cluster mode enabled. */
  readonly clusterMode: readonly string[];
  /** The CA file and the password of each datastore that uses TLS or authentication. */
  readonly access: Readonly<
    Record<string, { readonly caFile?: string | undefined; readonly password?: string | undefined }>
  >;
  /** The ARN of `failover`, or of `restore` if there is no datastore, by Region. */
  readonly stateMachines: Readonly<Record<string, string>>;
  readonly commands: readonly string[];
}

export const addressCard = (world: World): AddressCard => {
  const { endpoint, account, regions, dns, dnsPort } = world;
  const stateMachines = machinesOf(world, world.datastores.length > 0 ? names.stateMachine : names.restore);
  const running = [...serversByName(world)];
  const redis = Object.fromEntries(
    running.map(([name, all]) => [
      name,
      Object.fromEntries(
        all.flatMap(({ names, port }) => [...names()].map(([host, address]) => [host, `${address}:${port}`])),
      ),
    ]),
  );
  const access = Object.fromEntries(
    running.flatMap(([name, [first]]) => {
      const [caFile, password] = [first?.caFile, first?.clientOptions.password];
      return (caFile ?? password) ? [[name, { caFile, password }]] : [];
    }),
  );
  return {
    endpoint,
    account,
    regions,
    redis,
    clusterMode: running.flatMap(([name, [first]]) => (first?.clusterMode ? name : [])),
    access,
    stateMachines,
    dns: { host: dns.host, port: dnsPort },
    commands: commandsToTry(world),
  };
};

/** A restore adds servers to a cache, and a deletion removes them. */
const serversByName = (world: World): ReadonlyMap<string, readonly DatastoreServers[]> => {
  const all = new Map([...world.redis].map(([name, servers]) => [name, [servers]]));
  for (const [name, cache] of cachesWithClients(world.config)) {
    const servers = servedOf(world, cache).map((each) => each.servers);
    if (servers.length > 0) all.set(name, servers);
    else all.delete(name);
  }
  return all;
};

type Played = Pick<World, 'endpoint' | 'config' | 'datastores' | 'stacks'>;

/**
 * Builds example AWS CLI commands for the first datastore and the first cache under `backups`. Either can be absent.
 * Pure.
 */
export const commandsToTry = (played: Played): readonly string[] => [
  ...datastoreCommands(played),
  ...backupCommands(played),
];

const datastoreCommands = (played: Played): readonly string[] => {
  const [first] = played.datastores;
  if (!first) return [];
  const { name: datastore, primary, secondaries } = first;
  const { region } = secondaries[0] ?? primary;
  const failover = { region, workflow: names.stateMachine };
  const gameDays = Object.entries(played.config.datastores).flatMap(([name, each]) => {
    const away = awayOf(each);
    return away ? start(played, { region: away, workflow: names.gameDay }, { datastore: name, soak: 1 }) : [];
  });
  return [
    `${awsAt(played, region)} elasticache describe-global-replication-groups --show-member-info`,
    readEndpoint(played, region, datastore),
    start(played, failover, { datastore, dryRun: true }),
    start(played, failover, { datastore, mode: 'switchover' }),
    ...gameDays.slice(0, 1),
  ];
};

/** Commands that back up the first cache in its home Region and dry-run a restore in the other Region. */
const backupCommands = (played: Played): readonly string[] => {
  const [first] = Object.entries(played.config.backups ?? {});
  if (!first) return [];
  const [cache, { home, replicationGroups }] = first;
  const away = Object.keys(replicationGroups).find((region) => region !== home) ?? home;
  return [
    ...(played.datastores.length === 0 ? [readEndpoint(played, home, cache)] : []),
    start(played, { region: home, workflow: names.backup }, { cache }),
    start(played, { region: away, workflow: names.restore }, { cache, dryRun: true }),
  ];
};

const awsAt = ({ endpoint }: Played, region: string): string => `aws --endpoint-url ${endpoint} --region ${region}`;

const readEndpoint = (played: Played, region: string, name: string): string =>
  `${awsAt(played, region)} ssm get-parameter --name ${names.endpointParameter(name)}`;

const start = (played: Played, { region, workflow }: { region: string; workflow: string }, input: object): string =>
  `${awsAt(played, region)} stepfunctions start-execution --state-machine-arn ${machinesOf(played, workflow)[region]} --input '${JSON.stringify(input)}'`;

/** Returns a workflow's state machine ARNs, by Region. */
const machinesOf = ({ stacks, config }: Played, name: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    stacks.flatMap(({ region, resources }) =>
      resources
        .filter(
          ({ type, ref }) =>
            type === 'AWS::StepFunctions::StateMachine' && ref.endsWith(`:${namesIn(config).machine(name)}`),
        )
        .map(({ ref }) => [region, ref]),
    ),
  );

/** Formats the connection details as text. */
export const cardLines = ({
  endpoint,
  account,
  regions,
  dns,
  redis,
  clusterMode,
  access,
  stateMachines,
  commands,
}: AddressCard) => [
  `AWS            ${endpoint}   account ${account}, any credentials`,
  `Regions        ${regions.join(', ')}`,
  `DNS            ${dns.host}:${dns.port}`,
  ...Object.entries(redis).flatMap(([datastore, endpoints]) => [
    `Redis          ${datastore}${clusterMode.includes(datastore) ? ' in cluster mode' : ''}, port ${Object.values(endpoints)[0]?.split(':')[1]}. Add these lines to /etc/hosts:`,
    ...Object.entries(endpoints).map(([host, address]) => `${address.replace(/:.*/, '')} ${host}`),
    ...loginLines(access[datastore]),
  ]),
  'State machines',
  ...Object.values(stateMachines).map((arn) => `  ${arn}`),
  'Try',
  '  export AWS_ACCESS_KEY_ID=sandbox AWS_SECRET_ACCESS_KEY=sandbox',
  ...commands.map((command) => `  ${command}`),
];

const loginLines = ({ caFile, password }: AddressCard['access'][string] = {}): readonly string[] => [
  ...(caFile === undefined
    ? []
    : [
        '  TLS          to trust its CA in Python, Go and Node, run:',
        `    export SSL_CERT_FILE=${caFile} NODE_EXTRA_CA_CERTS=${caFile}`,
      ]),
  ...(password === undefined ? [] : [`  password     ${password}`]),
];
