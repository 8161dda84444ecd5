import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import type { Template } from '../../cli/setup/stacks/read-stack.ts';
import { createMockServer, toAway, xml } from './mock-account.ts';
import { runGdf } from './run-gdf.ts';

export const secretArn = (region: string, name: string): string =>
  `arn:aws:secretsmanager:${region}:111122223333:secret:${name}-AbCdEf`;

interface State {
  /** By Region. A change set takes effect at once: `script/try-export bootstrap` tests real deployments. */
  readonly templates: Record<string, Template>;
  /** By Region, the members in which a stack's description differs from a healthy one. */
  readonly stacks: Record<string, object>;
  readonly changeSets: Record<string, string>[];
  /** Secrets and parameters by ARN, each with the members of all responses about it. */
  readonly secrets: Record<string, { SecretString?: string; [member: string]: unknown }>;
  /** The reason for each denied action. */
  readonly denials: Record<string, string>;
  /** The error code of each action on secrets that fails. */
  readonly secretErrors: Record<string, string>;
  /** Each action that the mock answered, with its secret if it has one. */
  readonly calls: string[];
}

/** Adds stacks, secrets and networks to a mock account. In each Region, the caches admit only `sg-0e` (web). */
export const startBootstrapAccount = async (account: Parameters<typeof createMockServer>[0]) => {
  const state: State = {
    templates: {},
    stacks: {},
    changeSets: [],
    secrets: {},
    denials: {},
    secretErrors: {},
    calls: [],
  };
  /** The services that are down. */
  const outages = new Set<string>();
  const regionsCalled = new Set<string>();
  const server = createServer(async (request, response) => {
    const [, , region = '', service = ''] = request.headers.authorization?.split('/') ?? [];
    if (region && service !== 'sts') regionsCalled.add(region);
    if (outages.has(service)) return response.writeHead(503).end('{}');
    if (!['cloudformation', 'ec2', 'secretsmanager', 'ssm'].includes(service))
      return createMockServer(account).emit('request', request, response);
    const [body, target] = [await text(request), request.headers['x-amz-target']];
    const [status, answer] = target
      ? answerSecret(state, { region, action: String(target).replace(/.*\./, ''), ...JSON.parse(body) })
      : answerQuery(state, { region, service, query: new URLSearchParams(body) });
    return response.writeHead(status).end(target ? JSON.stringify(answer) : xml(answer));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const folder = mkdtempSync(path.join(tmpdir(), 'gdf-bootstrap-'));
  const file = path.join(folder, 'failover.config.json');
  let atPrompt: (() => void) | undefined;
  const gdf = (args: readonly string[], environment = {}) =>
    runGdf(
      [...args, '--timeout', '60'],
      {
        AWS_ACCESS_KEY_ID: 'key',
        AWS_SECRET_ACCESS_KEY: 'secret',
        AWS_ENDPOINT_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
        SKIPS_SLEEPS: '1',
        ...environment,
      },
      ({ stderr }) => stderr?.on('data', (chunk) => String(chunk).includes('Continue?') && atPrompt?.()),
    );
  const init = (args: readonly string[], environment = {}) =>
    gdf(['init', '--bootstrap', ...toAway, '--to', file, ...args], environment);
  return {
    ...state,
    outages,
    regionsCalled,
    /** Changes the account when gdf asks for confirmation. */
    onPrompt: (change: () => void): void => {
      atPrompt = change;
    },
    init,
    file,
    refresh: (args: readonly string[], environment = {}) => gdf(['bootstrap', '--config', file, ...args], environment),
    /** Takes the templates that a command printed as deployed. */
    adopt: ({ out }: { out: string }): void => {
      for (const { region, template } of JSON.parse(out).stacks) state.templates[region] = template;
    },
    readConfig: () => (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined),
    stop: (): void => {
      server.close();
      rmSync(folder, { recursive: true });
    },
  };
};

type Answer = readonly [status: number, body: object];

const answerSecret = (
  { secrets, calls, secretErrors }: State,
  { region = '', action, Name = '', SecretId = Name, SecretString = '' }: Record<string, string>,
): Answer => {
  const ARN = SecretId.startsWith('arn:') ? SecretId : secretArn(region, SecretId);
  calls.push(`${action} ${ARN}`);
  const error = secretErrors[`${action}`];
  if (error) return [error.startsWith('Internal') ? 500 : 400, { __type: error }];
  if (action === 'PutSecretValue') secrets[ARN] = { SecretString };
  const secret = secrets[ARN];
  return secret
    ? [200, { ARN, ...secret, Parameter: { Value: secret.SecretString } }]
    : [400, { __type: 'ResourceNotFoundException' }];
};

const answerQuery = (
  state: State,
  { region, service, query }: { region: string; service: string; query: URLSearchParams },
): Answer => {
  const action = query.get('Action') ?? '';
  state.calls.push(action);
  const reason = state.denials[action];
  const Message = `User: ada is not authorized to perform: ${service}:${action} ${reason}`;
  if (service === 'ec2')
    return reason
      ? [403, { Response: { Errors: { Error: { Code: 'UnauthorizedOperation', Message } } } }]
      : [
          200,
          { [`${action}Response`]: query.has('MaxResults') && !query.has('NextToken') ? { nextToken: '2' } : networks },
        ];
  if (reason) return [403, { ErrorResponse: { Error: { Code: 'AccessDenied', Message } } }];
  if (/ChangeSet$|^DeleteStack$/.test(action)) {
    changeStack(state, { region, ...Object.fromEntries(query) });
    return [200, { [`${action}Response`]: { [`${action}Result`]: { Status: 'CREATE_COMPLETE' } } }];
  }
  const template = state.templates[region];
  if (!template)
    return [400, { ErrorResponse: { Error: { Code: 'ValidationError', Message: 'Stack does not exist' } } }];
  const result = {
    Stacks: {
      member: {
        StackId: 'id',
        StackStatus: 'CREATE_COMPLETE',
        EnableTerminationProtection: true,
        ...state.stacks[region],
      },
    },
    TemplateBody: JSON.stringify(template),
    StackResourceSummaries: { member: listResources(region, template) },
  };
  return [200, { [`${action}Response`]: { [`${action}Result`]: result } }];
};

const changeStack = ({ templates, stacks, changeSets }: State, { region = '', ...query }: Record<string, string>) => {
  if (query.Action === 'CreateChangeSet') changeSets.push(query);
  if (query.Action === 'DeleteStack') delete templates[region];
  if (query.Action !== 'ExecuteChangeSet') return;
  templates[region] = JSON.parse(String(changeSets.at(-1)?.TemplateBody));
  stacks[region] = { LastUpdatedTime: new Date().toISOString() };
};

const listResources = (region: string, { Resources }: Template) =>
  Object.entries(Resources).map(([id, { Type, Properties }]) => {
    const prefix =
      { VPC: 'vpc-', Subnet: 'subnet-', SecurityGroup: 'sg-', Key: '' }[Type.replace(/.*:/, '')] ?? 'Group-';
    const generated =
      prefix +
      createHash('sha256')
        .update(region + id)
        .digest('hex')
        .slice(0, 8);
    return {
      LogicalResourceId: id,
      PhysicalResourceId: Properties?.Name ? secretArn(region, `${Properties.Name}`) : generated,
    };
  });

const group = (groupId: string, groupName: string, fromPort: number, toPort = fromPort) => ({
  groupId,
  groupName,
  vpcId: 'vpc-1',
  ipPermissions: {
    item: {
      ipProtocol: 'tcp',
      fromPort,
      toPort,
      groups: { item: { groupId: groupName === 'web' ? 'sg-0f' : 'sg-0e' } },
    },
  },
});

/** EC2 returns these on a second page, after an empty one. */
const networks = {
  vpcSet: { item: { vpcId: 'vpc-1', cidrBlock: '10.0.0.0/16' } },
  subnetSet: {
    item: [1, 2].map((at) => ({
      subnetId: `subnet-${at}`,
      vpcId: 'vpc-1',
      cidrBlock: `10.0.${at}.0/24`,
      availabilityZoneId: `usw2-az${at}`,
      availableIpAddressCount: 9,
    })),
  },
  securityGroupInfo: {
    item: [group('sg-00000001', 'default', 6379, 6380), group('sg-0e', 'web', 443), group('sg-0d', 'postgres', 5432)],
  },
  availabilityZoneInfo: {
    item: ['usw2-az1', 'usw2-az2', 'usw2-lax1-az1'].map((zoneId) => ({ zoneId, zoneState: 'available' })),
  },
};
