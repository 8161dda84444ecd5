import { sandboxPort } from '../../cli/output/programs.ts';

/** The options of `up`, for its help and for docs/cli.md. */
export const upOptions: readonly (readonly [flags: string, description: string])[] = [
  ['--config FILE', 'use this configuration (default: the one in this folder, or else the demo)'],
  ['--deployment NAME', "use this deployment's configuration"],
  ['--demo', 'use the demo configuration'],
  ['--tls', 'enable TLS and a password on every cache; requires openssl'],
  ['--run COMMAND', 'run your application as an ECS service that restarts when the host changes; see docs/rehearse.md'],
  ['--cache NAME', 'with --run: the cache for REDIS_HOST, REDIS_PORT and REDIS_PASSWORD (default: the first)'],
  ['--env VAR=PARAMETER', 'with --run: an additional variable, such as REDIS_URL=url or CARTS_PORT=carts/port'],
  ['--no-peering', 'with --run: tasks can only reach caches in their own Region'],
  ['--port N', `the port of the AWS endpoint (default: GDF_PORT, or ${sandboxPort})`],
  ['--redis-port N', 'the port of the first cache (default: any free port)'],
  ['--dns-port N', 'the port of the DNS server (default: any free port)'],
  ['--json', 'print the addresses as JSON instead of showing pages'],
];
