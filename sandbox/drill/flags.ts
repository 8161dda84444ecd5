import { drillProgram } from '../../cli/output/programs.ts';
import { columns, indented, type Line } from '../../cli/output/text.ts';
import { Kind } from '../../functions/contract/backups.ts';
import { parseCommandLine, parseWholeNumber, UsageError } from '../commands/command-line.ts';
import type { ConfigFlags } from '../commands/simulated-config.ts';
import type { DrillKind } from './select-scenario.ts';

export interface Flags extends ConfigFlags {
  readonly help: boolean;
  readonly json: boolean;
  readonly keep: boolean;
  /** A folder that `gdf export` wrote. */
  readonly exported?: string;
  readonly kind: DrillKind;
  /** Runs the backup restore drill, which does not involve a primary or a failover. */
  readonly restore: boolean;
  /** The game day includes a staged outage. */
  readonly outage?: true;
  /** Only tests the restore. */
  readonly test?: true;
  /** The Route 53 control plane stays up even though us-east-1 is down. */
  readonly route53Up?: true;
  /** The client with default settings connects through the proxy. */
  readonly proxy?: true;
  /** The proxy runs with `PROXY_STALE_READS`. */
  readonly staleReads?: true;
  /** Runs an unmodified application as an ECS service, even if the configuration does not list one. */
  readonly restart?: true;
  readonly keys: number;
  readonly seed: number;
  readonly timeoutMs?: number;
  readonly ports: { readonly port?: number; readonly redisPort?: number; readonly dnsPort?: number };
}

/** The options of the drill, for its help and for docs/cli.md. */
export const drillOptions: readonly (readonly [flags: string, description: string])[] = [
  ['--switchover', 'move a healthy primary instead'],
  ['--game-day', 'run a game day instead: test the alarm, then switch the primary over and back'],
  ['--outage', 'with --game-day: pause writes until a failover moves the primary; takes about four minutes'],
  ['--restore', 'cut off the Region of a cache that has no standby and restore its backup in the other Region'],
  ['--test', 'with --restore: test the restore on a temporary cluster, without an outage'],
  ['--kind KIND', "with --restore: make the demo's cache a serverless cache (serverless) or a standalone node (node)"],
  ['--route53-up', "keep Route 53's control plane up when us-east-1 is lost; without dns.takeover it always stays up"],
  ['--tls', 'enable TLS and a password on every cache, as in production; requires openssl'],
  ['--cluster-mode', 'enable cluster mode on every cache, with two shards'],
  [
    '--restart',
    'run an unmodified application as an ECS service that is restarted on the new endpoint; implied by ecsServices',
  ],
  ['--proxy', 'connect the client with default settings through the proxy that gdf proxy configures; requires haproxy'],
  ['--stale-reads', 'with --proxy: set PROXY_STALE_READS, so that a replica serves reads during the outage'],
  ['--config FILE', 'use this configuration (default: the demo)'],
  ['--deployment NAME', "use this deployment's configuration"],
  ['--exported DIR', "deploy the configuration's exported templates"],
  [
    '--keys N',
    'with --restore: the number of keys in the cache (default: 1000000, or 100000 with --cluster-mode or --kind serverless)',
  ],
  ['--seed N', 'the random seed, for repeating a run (default: 1)'],
  [
    '--timeout N',
    'fail if the drill takes more than N seconds after setup (default: 180, or 480 with --outage, plus the persistence, plus 180 with an application)',
  ],
  ['--keep', 'leave the sandbox running at the end; Ctrl-C stops it'],
  ['--json', 'print only the report, as JSON'],
  ['--port N', 'the port of the AWS endpoint (default: any free port)'],
  ['--redis-port N', 'the port of all Redis endpoints (default: any free port)'],
  ['--dns-port N', 'the port of the DNS server (default: any free port)'],
  ['--help', 'print this help'],
];

export const help: readonly Line[] = [
  `${drillProgram}: simulates the loss of a Region in the sandbox and shows the failover.`,
  '',
  ...columns(drillOptions).map(indented),
  '',
  'The drill writes drill-report.html and drill-report.json.',
  'Exit status: 0 if every check passed, 1 if a check failed, 2 if the drill could not start.',
];

interface DrillKindFlags {
  readonly switchover?: boolean;
  readonly 'game-day'?: boolean;
  readonly restore?: boolean;
}

const parseDrillKind = (values: DrillKindFlags): DrillKind => {
  const specifiedFlags = (['switchover', 'game-day', 'restore'] as const).filter((kind) => values[kind]);
  if (specifiedFlags.length > 1)
    throw new UsageError(
      `${specifiedFlags.map((kind) => `--${kind}`).join(' and ')} are different drills: specify only one`,
    );
  if (values.switchover) return 'switchover';
  return values['game-day'] ? 'game-day' : 'loss';
};

interface CacheKindFlags extends DrillKindFlags {
  readonly kind?: string;
  readonly config?: string;
  readonly deployment?: string;
  readonly exported?: string;
  readonly 'cluster-mode'?: boolean;
}

const parseCacheKind = ({
  kind,
  restore,
  config,
  deployment,
  exported,
  ...otherFlags
}: CacheKindFlags): Kind | undefined => {
  if (kind === undefined) return undefined;
  const { data: cacheKind } = Kind.safeParse(kind);
  if (!cacheKind) throw new UsageError(`--kind expects serverless or node, not '${kind}'`);
  if (!restore) throw new UsageError('that kind of cache can only be protected by backups: add --restore');
  if ((config ?? deployment ?? exported) !== undefined)
    throw new UsageError("--kind only applies to the demo: set kind on your configuration's first cache under backups");
  if (cacheKind === 'node' && otherFlags['cluster-mode'])
    throw new UsageError('a standalone node does not support cluster mode: remove --cluster-mode');
  return cacheKind;
};

interface ProxyFlags extends DrillKindFlags {
  readonly proxy?: boolean;
  readonly 'stale-reads'?: boolean;
}

const parseProxyFlags = ({
  proxy,
  'stale-reads': staleReads,
  restore,
}: ProxyFlags): Pick<Flags, 'proxy' | 'staleReads'> => {
  const specifiedFlags = [proxy && '--proxy', staleReads && '--stale-reads'].filter(Boolean).join(' and ');
  if (specifiedFlags && restore) throw new UsageError(`a proxy does not follow a restore: remove ${specifiedFlags}`);
  if (staleReads && !proxy) throw new UsageError('--stale-reads is a proxy setting: add --proxy');
  return { ...(proxy && { proxy }), ...(staleReads && { staleReads }) };
};

const stringOption = { type: 'string' } as const;
const options = {
  help: { type: 'boolean', short: 'h' },
  json: { type: 'boolean' },
  keep: { type: 'boolean' },
  switchover: { type: 'boolean' },
  'game-day': { type: 'boolean' },
  outage: { type: 'boolean' },
  restore: { type: 'boolean' },
  test: { type: 'boolean' },
  'route53-up': { type: 'boolean' },
  tls: { type: 'boolean' },
  proxy: { type: 'boolean' },
  'stale-reads': { type: 'boolean' },
  restart: { type: 'boolean' },
  'cluster-mode': { type: 'boolean' },
  kind: stringOption,
  config: stringOption,
  deployment: stringOption,
  exported: stringOption,
  keys: stringOption,
  seed: stringOption,
  timeout: stringOption,
  port: stringOption,
  'redis-port': stringOption,
  'dns-port': stringOption,
} as const;

/** Parses the command line. Throws `UsageError`. */
export const readFlags = (args: readonly string[]): Flags => {
  const { values } = parseCommandLine({ args: [...args], options }, `${drillProgram} --help`);
  if (values.test && !values.restore) throw new UsageError('--test tests a restore: add --restore');
  if (values.outage && !values['game-day']) throw new UsageError('--outage is a kind of game day: add --game-day');
  if (values.restart && values.test) throw new UsageError('a restore test does not restart services: remove --restart');
  if (values.exported !== undefined && values.restart)
    throw new UsageError('--restart cannot add a service to an export: list ecsServices in the configuration');
  const parsePort = (flag: 'port' | 'redis-port' | 'dns-port'): number | undefined =>
    parseWholeNumber(`--${flag}`, values[flag], { min: 1, max: 65_535 });
  const [port, redisPort, dnsPort] = [parsePort('port'), parsePort('redis-port'), parsePort('dns-port')];
  const cacheKind = parseCacheKind(values);
  // Pipelines cannot span shards, so each key takes longer in cluster mode.
  const defaultKeys = values['cluster-mode'] || cacheKind === 'serverless' ? 100_000 : 1_000_000;
  const timeout = parseWholeNumber('--timeout', values.timeout, { min: 30, max: 3600 });
  return {
    help: values.help ?? false,
    json: values.json ?? false,
    keep: values.keep ?? false,
    ...(values['route53-up'] && { route53Up: true }),
    ...parseProxyFlags(values),
    ...(values.restart && { restart: true }),
    ...(values['cluster-mode'] && { clusterMode: true }),
    ...(cacheKind && { cacheKind }),
    ...(values.tls && { tls: true }),
    ...(values.deployment !== undefined && { deployment: values.deployment }),
    ...(values.config !== undefined && { config: values.config }),
    ...(values.exported !== undefined && { exported: values.exported }),
    kind: parseDrillKind(values),
    restore: values.restore ?? false,
    ...(values.outage && { outage: true }),
    ...(values.test && { test: true }),
    keys: parseWholeNumber('--keys', values.keys, { min: 10, max: 10_000_000 }) ?? defaultKeys,
    seed: parseWholeNumber('--seed', values.seed, { min: 0, max: 4_294_967_295 }) ?? 1,
    ...(timeout && { timeoutMs: timeout * 1000 }),
    ports: { ...(port && { port }), ...(redisPort && { redisPort }), ...(dnsPort && { dnsPort }) },
  };
};

/**
 * Returns the drill's time limit, excluding setup. Includes the policy's `persistence`, because no run acts before the
 * outage has lasted that long.
 */
export const getTimeLimitMs = (
  { timeoutMs, outage, restart }: Pick<Flags, 'timeoutMs' | 'outage'> & { readonly restart?: true | undefined },
  persistence = 0,
): number => timeoutMs ?? ((outage ? 480 : 180) + (restart ? 180 : 0) + persistence) * 1000;
