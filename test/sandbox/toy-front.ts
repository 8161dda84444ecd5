import { createGateway, type GatewayOptions } from '../../sandbox/aws/front.ts';
import type { WireRequest } from '../../sandbox/aws/protocols/wire.ts';
import type { Operation, Service, ServiceId } from '../../sandbox/aws/service.ts';
import { realClock } from '../../sandbox/clock.ts';
import { History } from '../../sandbox/history.ts';
import { createIam } from '../../sandbox/iam.ts';
import { Network } from '../../sandbox/network.ts';

export const account = '111122223333';
export const roleArn = `arn:aws:iam::${account}:role/toy`;
export const admin = { accessKeyId: 'AKIDADMIN', secretAccessKey: 'secret' };
/** Credentials for `roleArn`. */
export const toy = { accessKeyId: 'AKIDTOY', secretAccessKey: 'secret' };

type Answers = Partial<Record<ServiceId, Record<string, Operation>>>;

/** A front for services that the test defines. `inputs` records the inputs of their operations, in order. */
export const toyFront = (answers: Answers, more: Partial<GatewayOptions> = {}) => {
  const clock = more.clock ?? realClock;
  const history = new History(clock);
  const network = new Network(['us-east-1', 'us-west-2', 'eu-west-1'], history);
  const iam = createIam();
  const inputs: unknown[] = [];
  const noted =
    (operation: Operation): Operation =>
    (input, call) => {
      inputs.push(input);
      return operation(input, call);
    };
  const services = Object.entries(answers).map(
    ([id, operations]): Service => ({
      id: id as ServiceId,
      operations: Object.fromEntries(Object.entries(operations).map(([name, run]) => [name, noted(run)])),
    }),
  );
  const front = createGateway({
    services,
    authorize: iam.authorize,
    network,
    history,
    clock,
    account,
    credentials: new Map([[toy.accessKeyId, { kind: 'role', roleArn, session: 'toy-session' }]]),
    ...more,
  });
  const calls = () => history.entries.filter(({ kind }) => kind === 'call');
  return { front, network, history, iam, inputs, calls };
};

/** A signed request for an endpoint in us-west-2. */
export const signed = (
  service: ServiceId,
  headers: Readonly<Record<string, string>>,
  { method = 'POST', path = '/', body = '' } = {},
): WireRequest => ({
  method,
  path,
  headers: {
    authorization: `AWS4-HMAC-SHA256 Credential=AKIDADMIN/20260101/us-west-2/${service}/aws4_request, SignedHeaders=host, Signature=0`,
    ...headers,
  },
  body: Buffer.from(body),
});

export const textOf = ({ body }: { readonly body: Uint8Array }): string => Buffer.from(body).toString('utf8');
