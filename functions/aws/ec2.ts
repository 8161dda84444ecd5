import type { ElastiCacheClient } from '@aws-sdk/client-elasticache';
import { parseXML } from '@aws-sdk/xml-builder';
import { collectBody, HttpRequest } from '@smithy/core/protocols';

/**
 * Whether a VPC has this security group. Rejects like the SDK.
 * https://docs.aws.amazon.com/AWSEC2/latest/APIReference/API_DescribeSecurityGroups.html
 */
export const isSecurityGroupIn = async (client: ElastiCacheClient, { id, vpc }: { id: string; vpc: string }) => {
  const { DescribeSecurityGroupsResponse: answer } = await askEc2(client, {
    Action: 'DescribeSecurityGroups',
    Version: '2016-11-15',
    'Filter.1.Name': 'group-id',
    'Filter.1.Value.1': id,
    'Filter.2.Name': 'vpc-id',
    'Filter.2.Value.1': vpc,
  });
  return answer.securityGroupInfo?.item?.groupId === id;
};

/**
 * The VPC of a subnet, and its IPv4 CIDR block. Undefined if there is none: a filter finds nothing, and does not fail.
 * `endpoint` is a URL in the place of EC2's own.
 */
export const readSubnet = async (client: ElastiCacheClient, id: string, endpoint?: string) => {
  const form = {
    Action: 'DescribeSubnets',
    Version: '2016-11-15',
    'Filter.1.Name': 'subnet-id',
    'Filter.1.Value.1': id,
  };
  const { DescribeSubnetsResponse: answer } = await askEc2(client, form, endpoint);
  const subnet = answer.subnetSet?.item;
  if (subnet?.subnetId !== id) return undefined;
  const range: string | undefined = subnet.cidrBlock;
  const zone: string | undefined = subnet.availabilityZone;
  return { vpc: String(subnet.vpcId), ...(zone && { zone }), ...(range && { range }) };
};

/** A rule of a security group. The protocol `-1` stands for all, and has no ports. */
export interface SecurityRule {
  readonly protocol: string;
  readonly fromPort: number;
  readonly toPort: number;
  /** The security groups and IPv4 CIDR blocks on the other side. */
  readonly groups: readonly string[];
  readonly ranges: readonly string[];
  readonly hasPrefixList: boolean;
}

export type SecurityGroupRules = Readonly<Record<'ingress' | 'egress', readonly SecurityRule[]>>;

/** The rules of a security group. Undefined if the answer does not show them. */
export const readSecurityGroup = async (
  client: ElastiCacheClient,
  id: string,
  endpoint?: string,
): Promise<SecurityGroupRules | undefined> => {
  const filter = { 'Filter.1.Name': 'group-id', 'Filter.1.Value.1': id };
  const form = { Action: 'DescribeSecurityGroups', Version: '2016-11-15', ...filter };
  const { DescribeSecurityGroupsResponse: answer } = await askEc2(client, form, endpoint);
  const group = answer.securityGroupInfo?.item;
  if (group?.groupId !== id || group.ipPermissions === undefined) return undefined;
  return { ingress: rulesIn(group.ipPermissions), egress: rulesIn(group.ipPermissionsEgress) };
};

const rulesIn = (permissions: unknown): readonly SecurityRule[] =>
  itemsOf(permissions).map(({ ipProtocol, fromPort, toPort, groups, ipRanges, prefixListIds }) => ({
    protocol: String(ipProtocol),
    fromPort: Number(fromPort),
    toPort: Number(toPort),
    groups: itemsOf(groups).map(({ groupId }) => String(groupId)),
    ranges: itemsOf(ipRanges).map(({ cidrIp }) => String(cidrIp)),
    hasPrefixList: itemsOf(prefixListIds).length > 0,
  }));

/** The parser makes an array only of several items. */
const itemsOf = (list: unknown): readonly Record<string, unknown>[] => [Object(list).item ?? []].flat();

/** Uses the Region, the signer and the deadlines of another client. EC2's own would add 570 KB to a bundle. */
const askEc2 = async ({ config }: ElastiCacheClient, form: Record<string, string>, endpoint?: string) => {
  const signingRegion = await config.region();
  const { url } = config.endpointProvider({ Region: signingRegion, UseFIPS: false, UseDualStack: false });
  const { protocol, host, hostname, port, pathname } = new URL(
    endpoint ?? `https://${url.hostname.replace(/^[^.]+/, 'ec2')}`,
  );
  const body = new URLSearchParams(form).toString();
  const headers = {
    host,
    'content-type': 'application/x-www-form-urlencoded',
    'content-length': `${body.length}`,
  };
  const target = { protocol, hostname, ...(port && { port: Number(port) }), path: pathname };
  const request = new HttpRequest({ method: 'POST', ...target, headers, body });
  const signed = await (await config.signer()).sign(request, { signingRegion, signingService: 'ec2' });
  const { response } = await config.requestHandler.handle(new HttpRequest(signed));
  const text = (await collectBody(response.body, config)).transformToString();
  if (response.statusCode === 200) return parseXML(text);
  const { Code: name = 'Error', Message: message } = errorIn(text);
  throw Object.assign(new Error(message), { name, $metadata: { httpStatusCode: response.statusCode } });
};

/** A proxy or a load balancer may answer with something else than EC2's XML. Then the status alone counts. */
const errorIn = (text: string): { readonly Code?: string; readonly Message?: string } => {
  try {
    return parseXML(text).Response?.Errors?.Error ?? {};
  } catch {
    return {};
  }
};
