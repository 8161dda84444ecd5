import { DescribeServicesCommand, ECSClient } from '@aws-sdk/client-ecs';
import { ElastiCacheClient } from '@aws-sdk/client-elasticache';
import { callEc2, readSubnet, toItems } from '../../../../functions/aws/ec2.ts';
import { readAllPages } from '../../../../functions/aws/paginate.ts';
import { formatServiceName } from '../../../../functions/contract/ecs-services.ts';
import type { Inspection } from '../../../../functions/restart/findings.ts';
import { callWithTimeout } from '../../../aws/connect-to-aws.ts';
import { resolveServiceEndpoint } from '../../../aws/endpoints.ts';
import type { Session } from '../../../aws/session.ts';
import { type Finding, toReadFinding } from './finding.ts';

type Item = Readonly<Record<string, unknown>>;
type LocatedService = Pick<Inspection, 'service' | 'region'>;

interface TaskNetwork {
  readonly vpc: string;
  readonly subnets: readonly string[];
  readonly routeTables: readonly Item[];
  readonly endpoints: readonly Item[];
}

/** Reports a service whose subnets certainly cannot reach Parameter Store. No finding does not prove that they can. */
export const checkParameterStorePath = async (
  session: Session,
  { service, region }: LocatedService,
): Promise<readonly Finding[]> => {
  const read = await callWithTimeout(session, region, () => readTaskNetwork(session, { service, region }));
  if (read.outcome !== 'answered') return [toReadFinding(session, { region, ...read })];
  if (!read.value) return [];
  const subnets = listSubnetsWithoutPath(read.value, session.config.account);
  if (subnets.length === 0) return [];
  const instruction = `Add a NAT gateway to ${read.value.vpc}, or an interface endpoint for com.amazonaws.${region}.ssm with private DNS and port 443 open to the tasks.`;
  const detail = `no path to Parameter Store from ${subnets.join(', ')} in ${region}`;
  return [{ state: 'missing', subject: formatServiceName(service), detail, actions: [{ instruction }] }];
};

/** Undefined unless the tasks run on Fargate 1.4.0. On EC2 and older platforms, another interface fetches the secrets. */
const readTaskNetwork = async (
  session: Session,
  { service, region }: LocatedService,
): Promise<TaskNetwork | undefined> => {
  const command = new DescribeServicesCommand({ cluster: service.cluster, services: [service.service] });
  const { services = [] } = await session.connect(ECSClient, region).send(command);
  const { platformVersion = '', networkConfiguration } = { ...services.find(({ status }) => status === 'ACTIVE') };
  const subnets = networkConfiguration?.awsvpcConfiguration?.subnets ?? [];
  if (!['LATEST', '1.4.0'].includes(platformVersion) || !subnets[0]) return undefined;
  const [client, endpoint] = [session.connect(ElastiCacheClient, region), await resolveServiceEndpoint('EC2')];
  const vpc = (await readSubnet(client, subnets[0], endpoint))?.vpc;
  if (vpc === undefined) return undefined;
  const describe = async (Action: string, list: string): Promise<readonly Item[]> => {
    const request = { Action, Version: '2016-11-15', 'Filter.1.Name': 'vpc-id', 'Filter.1.Value.1': vpc };
    const pages = await readAllPages(
      async (NextToken) =>
        (await callEc2(client, { ...request, ...(NextToken && { NextToken }) }, endpoint))[`${Action}Response`],
      (page) => page.nextToken,
    );
    return pages.flatMap((page) => toItems(page[list]));
  };
  const [routeTables, endpoints] = await Promise.all([
    describe('DescribeRouteTables', 'routeTableSet'),
    describe('DescribeVpcEndpoints', 'vpcEndpointSet'),
  ]);
  return { vpc, subnets, routeTables, endpoints };
};

/** Any route out of the VPC may lead to a central endpoint, and a shared VPC may have endpoints that only its owner sees. */
const listSubnetsWithoutPath = (
  { subnets, routeTables, endpoints }: TaskNetwork,
  account: string,
): readonly string[] => {
  if (endpoints.some(({ serviceName }) => /\.ssm(-fips)?$/.test(String(serviceName)))) return [];
  const findTable = (matches: (association: Item) => boolean): Item | undefined =>
    routeTables.find(({ associationSet }) => toItems(associationSet).some(matches));
  return subnets.filter((subnet) => {
    const table = findTable(({ subnetId }) => subnetId === subnet) ?? findTable(({ main }) => main === 'true');
    return table?.ownerId === account && !toItems(table.routeSet).some(mayLeaveVpc);
  });
};

/** A route from a prefix list to an endpoint is for S3 or DynamoDB. */
const mayLeaveVpc = ({ gatewayId, destinationPrefixListId, state }: Item): boolean =>
  state !== 'blackhole' && gatewayId !== 'local' && !(destinationPrefixListId && String(gatewayId).startsWith('vpce-'));
