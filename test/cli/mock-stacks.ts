import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Readable } from 'node:stream';
import type { HttpRequest } from '@smithy/core/protocols';
import type { Session } from '../../cli/aws/session.ts';
import { terminal } from '../../cli/output/terminal.ts';
import demo from '../../failover.config.ts';
import { buildClientOptions } from '../../functions/aws/clients.ts';
import { Config } from '../../functions/contract/config.ts';
import { names } from '../../functions/contract/names.ts';
import { openGdf } from '../stage/actors/gdf.ts';
import { away, home, xml } from './mock-account.ts';

/** An account in memory whose stacks and buckets keep what gdf writes. It is plain data, so a test can clone it. */
export const createAccount = () => ({
  stacks: {} as Record<string, { template: string; revision: string | undefined; updates: number }>,
  /** The status and the events, newest first, of every stack. */
  status: 'UPDATE_COMPLETE',
  events: [] as object[],
  changeSets: {} as Record<string, Record<string, string>>,
  /** By key, in any bucket. */
  objects: {} as Record<string, Uint8Array>,
  /** The same in every Region. */
  parameters: {} as Record<string, string>,
  clusters: [] as string[],
  /** The state machines that have a run in progress. */
  running: [] as string[],
  /** The roles that have each of the stacks' policies. */
  roles: [] as string[],
  /** Services or actions. */
  denied: [] as string[],
});
export type Account = ReturnType<typeof createAccount>;

/** A configuration with the cache `catalog`, whose clusters have this prefix. */
export const fileFor = (prefix: string, settings: object = {}): Config => {
  const replicationGroups = { [home]: `${prefix}-use1`, [away]: `${prefix}-usw2` };
  return Config.parse({
    account: demo.account,
    regions: [home, away],
    compact: true,
    datastores: {},
    backups: { catalog: { ...demo.backups?.catalog, every: '1d', keep: 30, replicationGroups, ...settings } },
  });
};

/** Creates a cluster, and points `catalog` to it. */
export const publish = (account: Account, id: string, region = home): void => {
  account.clusters.push(id);
  account.parameters[names.endpointParameter('catalog')] = JSON.stringify({
    datastore: 'catalog',
    epoch: { counter: 1, region },
    primaryRegion: region,
    primary: `master.${id}.abc123.use1.cache.amazonaws.com`,
    port: 6379,
    tls: true,
  });
};

interface Command {
  readonly line: string;
  readonly config: Config;
  /** Without it, the command gets `--yes`. */
  readonly typed?: string | undefined;
  readonly whileAsked?: () => void;
  /** Is called first, in the folder in which gdf will run. */
  readonly prepareFolder?: () => void;
}

/** Runs gdf in this process, in a new folder. `changes` lists its calls that are not reads. */
export const runInAccount = async (account: Account, command: Command) => {
  const [previous, folder] = [process.cwd(), mkdtempSync(path.join(tmpdir(), 'gdf-account-'))];
  process.chdir(folder);
  try {
    command.prepareFolder?.();
    const output = await runInFolder(account, command);
    const written = readdirSync('.', { withFileTypes: true }).filter((entry) => entry.isFile());
    return { ...output, files: Object.fromEntries(written.map(({ name }) => [name, readFileSync(name, 'utf8')])) };
  } finally {
    process.chdir(previous);
    rmSync(folder, { recursive: true });
  }
};

const runInFolder = async (account: Account, { line, config, typed, whileAsked }: Command) => {
  const { session, calls } = connectToAccount(account, config);
  const gdf = openGdf({ session, advance: async () => {} });
  const { ask } = terminal;
  terminal.ask = (question) => {
    whileAsked?.();
    return ask(question);
  };
  const output = await gdf.run(line, typed === undefined ? {} : { typed }).finally(gdf.close);
  const changes = calls.map(({ action }) => action).filter((action) => !/^(Describe|Get|List)/.test(action));
  return { ...output, changes, regions: [...new Set(calls.map(({ region }) => region))] };
};

export const connectToAccount = (account: Account, config: Config) => {
  const calls: Call[] = [];
  const handle = async (request: HttpRequest) => {
    const call = parseCall(request);
    calls.push(call);
    const [statusCode, body] = respond(account, call);
    return { response: { statusCode, headers: {}, body: Readable.from([Buffer.from(body)]) } };
  };
  const link: Session['link'] = {
    credentials: { accessKeyId: 'test', secretAccessKey: 'test' },
    transport: () => ({ handle }),
    log: { info: () => {}, warn: () => {} },
  };
  const clock = { now: () => new Date(), sleep: async () => {} };
  const session: Session = {
    config,
    link,
    notices: [],
    flags: '',
    awsFlags: '',
    output: 'text',
    connect: (Client, region) => new Client(buildClientOptions(link, region, 'here')),
    withTimeout: (_, call) => call,
    target: (region) => ({ region, account: config.account }),
    world: (region) => ({ ...link, clock, settings: { region, config }, meter: { count: () => {}, record: () => {} } }),
  };
  return { session: { ...session, clock }, calls };
};

type Call = ReturnType<typeof parseCall>;
type Response = readonly [status: number, body: string | Uint8Array];

export const decodeBody = (body: string | Uint8Array | undefined): string =>
  typeof body === 'string' ? body : new TextDecoder().decode(body);

const parseCall = ({ headers, method, path: url, body }: HttpRequest) => {
  const [, , region = '', service = ''] = headers.authorization?.split('/') ?? [];
  const target = headers['x-amz-target']?.replace(/.*\./, '');
  const text = service === 's3' ? '' : decodeBody(body);
  const input: Record<string, string> = target ? JSON.parse(text) : Object.fromEntries(new URLSearchParams(text));
  const key = /(functions|templates)\/.*/.exec(url)?.[0];
  const s3Action = method === 'GET' ? (key && 'GetObject') || 'ListObjects' : method;
  return { region, service, input, key, body, action: target ?? input.Action ?? s3Action };
};

const fail = ({ service }: Call, Code: string, Message = 'it does not exist'): Response => {
  if (['ssm', 'states'].includes(service)) return [400, JSON.stringify({ __type: Code })];
  const error = { Error: { Code, Message } };
  return [400, xml(service === 's3' ? error : { ErrorResponse: error })];
};

const succeed = ({ action }: Call, result: object): Response => [
  200,
  xml({ [`${action}Response`]: { [`${action}Result`]: result } }),
];

const respond = (account: Account, call: Call): Response => {
  const { service, action } = call;
  const isDenied = account.denied.includes(service) || account.denied.includes(action);
  return (
    (!isDenied && services[service]?.(account, call)) ||
    fail(call, 'AccessDenied', `not authorized to perform: ${service}:${action}`)
  );
};

const services: Readonly<Record<string, (account: Account, call: Call) => Response>> = {
  sts: (_, call) => succeed(call, { Account: demo.account }),
  iam: ({ roles }, call) => succeed(call, { PolicyRoles: { member: roles.map((RoleName) => ({ RoleName })) } }),
  states: ({ running }, { input }) => {
    const executions = running.filter((name) => input.stateMachineArn?.endsWith(`:${name}`)).map((name) => ({ name }));
    return [200, JSON.stringify({ executions })];
  },
  ssm: ({ parameters }, { input }) => {
    const requested = [input.Names ?? []].flat();
    const Parameters = requested.flatMap((Name) =>
      parameters[Name] ? { Name, Value: parameters[Name], Version: 1 } : [],
    );
    return [200, JSON.stringify({ Parameters, InvalidParameters: requested.filter((name) => !parameters[name]) })];
  },
  elasticache: ({ clusters }, call) =>
    clusters.includes(`${call.input.ReplicationGroupId}`)
      ? succeed(call, { ReplicationGroups: { ReplicationGroup: { Status: 'available' } } })
      : fail(call, call.input.CacheClusterId ? 'CacheClusterNotFound' : 'ReplicationGroupNotFoundFault'),
  s3: ({ objects }, call) => {
    const { action, key, body } = call;
    if (action === 'PUT' && key) objects[key] = body;
    if (action === 'PUT') return [200, ''];
    return key && objects[key] ? [200, objects[key]] : fail(call, 'NoSuchBucket');
  },
  cloudformation: (account, call) => {
    const result = answerCloudFormation(account, call);
    return result ? succeed(call, result) : fail(call, 'ValidationError');
  },
};

const answerCloudFormation = (account: Account, { action, input, region }: Call) => {
  const { stacks, changeSets, objects, status, events } = account;
  const name = `${input.StackName}`.replace(/^arn:.*:stack\/(.*)\/1$/, '$1');
  if (action === 'CreateChangeSet') changeSets[name] = input;
  if (action === 'ExecuteChangeSet') {
    const { TemplateBody, TemplateURL = '', 'Parameters.member.1.ParameterValue': revision } = changeSets[name] ?? {};
    const template = TemplateBody ?? new TextDecoder().decode(objects[TemplateURL.replace(/.*(?=templates\/)/, '')]);
    stacks[name] = { template, revision, updates: (stacks[name]?.updates ?? 0) + 1 };
  }
  if (action.endsWith('ChangeSet')) return { Status: 'CREATE_COMPLETE' };
  const stack = stacks[name];
  if (!stack) return undefined;
  if (action === 'DeleteStack') delete stacks[name];
  if (action === 'DescribeStackEvents') return { StackEvents: { member: events } };
  if (action === 'GetTemplate')
    return { TemplateBody: stack.template.replaceAll('&', '&amp;').replaceAll('<', '&lt;') };
  if (action === 'ListStackResources') {
    const ids = Object.keys(JSON.parse(stack.template).Resources);
    const member = ids.map((id) => ({ LogicalResourceId: id, PhysicalResourceId: `${name}-${id}` }));
    return { StackResourceSummaries: { member } };
  }
  const member = {
    StackId: `arn:aws:cloudformation:${region}:${demo.account}:stack/${name}/1`,
    StackStatus: status,
    LastUpdatedTime: new Date(stack.updates * 1000).toISOString(),
    Parameters: { member: { ParameterKey: 'Revision', ParameterValue: stack.revision } },
  };
  return { Stacks: { member } };
};
