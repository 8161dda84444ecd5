import { BlockList } from 'node:net';
import type { SecurityGroupRules, SecurityRule } from '../../functions/aws/ec2.ts';
import type { ConfigInput } from '../../functions/contract/config.ts';
import { getClusterPort, type NamedCache } from '../init/cache-hosts.ts';

/** A connection from the functions to a cache in one Region. The functions run in the cache's subnets. */
export interface Connection {
  readonly region: string;
  readonly port: number;
  readonly subnets: readonly string[];
  /** `from` lists the functions' security groups, and `to` lists the cache's. */
  readonly from: readonly string[];
  readonly to: readonly string[];
}

/** The security groups and subnets that were read from EC2, keyed by ID. */
export interface Firewall {
  readonly groups: ReadonlyMap<string, SecurityGroupRules>;
  /** The IPv4 CIDR block of each subnet. */
  readonly ranges: ReadonlyMap<string, string>;
}

/** A serverless cache advertises a replica on this port, and restore tests connect to it. */
const readerPort = 6380;

/**
 * Lists one connection per cache, Region and port. A cluster that a restore would create uses the groups under
 * `restore`. Pure.
 */
export const listCacheConnections = (config: ConfigInput, caches: readonly NamedCache[]): readonly Connection[] =>
  caches.flatMap(({ name, clusters }) =>
    Object.entries({ ...config.datastores, ...config.backups }[name]?.network ?? {}).flatMap(([region, network]) => {
      const { subnets = [], securityGroups: from = [] } = network;
      const cluster = clusters.find((entry) => entry.region === region);
      const to = cluster?.securityGroups ?? config.backups?.[name]?.restore[region]?.securityGroups ?? [];
      const [port = 6379] = (cluster ? [cluster] : clusters).map(getClusterPort);
      const ports = config.backups?.[name]?.kind === 'serverless' ? [port, readerPort] : [port];
      return ports.map((entry) => ({ region, port: entry, subnets, from, to }));
    }),
  );

/** Returns a line for each missing security group rule, and whether every connection could be evaluated. Pure. */
export const findMissingRules = (
  connections: readonly Connection[],
  firewall: Firewall,
): { readonly lines: readonly string[]; readonly isComplete: boolean } => {
  const evaluations = connections.flatMap((connection) =>
    directions.map((direction) => {
      const requirement = getRuleRequirement(connection, direction);
      return { sides: requirement, isAllowed: isAllowed(requirement, firewall) };
    }),
  );
  return {
    lines: [
      ...new Set(
        evaluations
          .filter((entry) => entry.isAllowed === false)
          .map(({ sides: requirement }) => describeMissingRule(requirement)),
      ),
    ],
    isComplete: evaluations.every((entry) => entry.isAllowed !== undefined),
  };
};

/** Returns the commands that add every rule that these connections need, whether or not it exists. Pure. */
export const listRuleCommands = (connections: readonly Connection[], awsFlags: string): readonly string[] => {
  const requirements = connections
    .filter(({ from, to }) => from.length > 0 && to.length > 0)
    .flatMap((connection) => directions.map((direction) => getRuleRequirement(connection, direction)));
  return [...new Set(requirements.map((requirement) => formatRuleCommand(requirement, awsFlags)))];
};

const directions = ['ingress', 'egress'] as const;

type RuleRequirement = ReturnType<typeof getRuleRequirement>;

/** `own` lists the groups that need the rule, and `peers` lists the groups that the rule can reference. */
const getRuleRequirement = ({ from, to, ...connection }: Connection, direction: 'ingress' | 'egress') => ({
  ...connection,
  direction,
  ...(direction === 'ingress' ? { own: to, peers: from } : { own: from, peers: to }),
});

/** Undefined if the result depends on something that was not read, such as a prefix list. */
const isAllowed = (requirement: RuleRequirement, { groups, ranges }: Firewall): boolean | undefined => {
  const { own: groupIds, peers, direction, port, subnets } = requirement;
  const rules = groupIds.flatMap((id) => groups.get(id)?.[direction] ?? []).filter((rule) => allowsPort(rule, port));
  const blocks = rules.flatMap((rule) => rule.ranges);
  const isCovered = (subnet: string): boolean => blocks.some((block) => containsCidr(block, ranges.get(subnet)));
  if (rules.some((rule) => rule.groups.some((id) => peers.includes(id))) || subnets.every(isCovered)) return true;
  const isUnknown =
    groupIds.length === 0 ||
    peers.length === 0 ||
    groupIds.some((id) => !groups.has(id)) ||
    rules.some((rule) => rule.hasPrefixList) ||
    (blocks.length > 0 && subnets.some((subnet) => !ranges.has(subnet)));
  return isUnknown ? undefined : false;
};

const allowsPort = ({ protocol, fromPort, toPort }: SecurityRule, port: number): boolean =>
  protocol === '-1' || (['tcp', '6'].includes(protocol) && fromPort <= port && port <= toPort);

/** Whether one IPv4 CIDR block contains another. Only `0.0.0.0/0` is guaranteed to contain an unknown block. */
const containsCidr = (outer: string, inner = '0.0.0.0/0'): boolean => {
  const [[network = '', bits], [address = '', innerBits]] = [outer.split('/'), inner.split('/')];
  const list = new BlockList();
  list.addSubnet(network, Number(bits));
  return Number(bits) <= Number(innerBits) && list.check(address);
};

const describeMissingRule = (requirement: RuleRequirement): string => {
  const {
    region,
    direction,
    own: [group],
  } = requirement;
  return `${group} in ${region} needs an ${direction === 'ingress' ? 'inbound' : 'outbound'} rule: ${formatRuleCommand(requirement)}`;
};

const formatRuleCommand = (
  { region, port, direction, own: [group], peers: [peer] }: RuleRequirement,
  awsFlags = '',
): string =>
  `aws${awsFlags} ec2 authorize-security-group-${direction} --region ${region} --group-id ${group} --protocol tcp --port ${port} --source-group ${peer}`;
