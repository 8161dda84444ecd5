import { indented, type Line } from '../../cli/output/text.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import type { Config, Datastore } from '../../functions/contract/config.ts';
import { hasServices } from '../../functions/contract/ecs-services.ts';
import { simulatedShardCount } from '../world/layouts.ts';
import { listCachesWithClients } from './backed-up-caches.ts';

type Cache = Datastore | BackedUpCache;

const listRestoreSettings = (cache: Cache) => ('restore' in cache ? Object.values(cache.restore) : []);

const getKind = (cache: Cache): BackedUpCache['kind'] => ('restore' in cache ? cache.kind : undefined);
const usesIamAuth = ({ access: { auth } }: Cache): boolean => auth !== 'none' && 'iam' in auth;
const isServerless = (cache: Cache): boolean => getKind(cache) === 'serverless';

/** Each way in which the sandbox differs from an AWS account, with the caches that it applies to. */
const limitations: readonly (readonly [concerns: (cache: Cache) => boolean, words: string])[] = [
  [
    (cache) => cache.clusterMode === undefined && !getKind(cache),
    'cluster mode is disabled. Set clusterMode: true if your cache uses it.',
  ],
  [
    (cache) => cache.clusterMode === true && !isServerless(cache),
    `there are always ${simulatedShardCount} shards, whose nodes announce IP addresses. With TLS, ElastiCache announces host names.`,
  ],
  [
    (cache) => cache.clusterMode === true && 'preference' in cache,
    'a secondary responds to writes with MOVED. It is not known how ElastiCache responds.',
  ],
  [
    isServerless,
    'a single server simulates the serverless cache, without its limits or its reader port. It announces an IP address and only rejects a few of the commands that AWS rejects.',
  ],
  [
    isServerless,
    'a restore always loads the backup in the sandbox. Run a restore test in your account to see what AWS exports and whether it loads.',
  ],
  [(cache) => usesIamAuth(cache) && !isServerless(cache), 'any IAM token is accepted.'],
  [
    (cache) => usesIamAuth(cache) && isServerless(cache),
    'an IAM token must specify the cache and ResourceType=ServerlessCache. Its signature is not checked.',
  ],
  [
    ({ access: { auth } }) => auth !== 'none' && 'secret' in auth,
    "authentication uses the sandbox's password instead of your users and access strings.",
  ],
  [
    (cache) => 'clientAlarms' in cache && cache.clientAlarms.length > 0,
    'the client alarms watch a sandbox metric instead of yours.',
  ],
  [hasServices, 'ECS is simulated with estimated timings. Its tasks only run the --run command.'],
  [({ network }) => Object.values(network).some(({ control }) => control), 'the control host does not exist.'],
  [(cache) => listRestoreSettings(cache).some(({ warmUp }) => warmUp), 'the warmUp function does not exist.'],
  [
    (cache) => listRestoreSettings(cache).some(({ parameterGroup }) => parameterGroup),
    'the parameterGroup has no effect on the servers.',
  ],
];

/** Lists what a rehearsal of this configuration does not cover. Empty if there is nothing to report. Pure. */
export const describeSandboxLimitations = (config: Config): readonly Line[] => {
  const caches: readonly (readonly [string, Cache])[] = [
    ...Object.entries(config.datastores),
    ...listCachesWithClients(config),
  ];
  const lines = [
    ...limitations.flatMap(([appliesTo, description]) => {
      const names = caches.flatMap(([name, cache]) => (appliesTo(cache) ? name : []));
      return names.length > 0 ? `${names.join(', ')}: ${description}` : [];
    }),
    ...(config.permissionsBoundary === undefined ? [] : ['permissionsBoundary is not enforced.']),
    ...(config.pager || config.chat ? ['Your pager and chat are not subscribed.'] : []),
  ];
  return lines.length > 0
    ? [{ text: 'The sandbox differs from your account:', style: 'warn' }, ...lines.map(indented), '']
    : [];
};
