import type { HttpHandler, HttpRequest } from '@smithy/core/protocols';
import type { Session } from '../../../cli/aws/session.ts';
import { formatSessionFlags } from '../../../cli/aws/session.ts';
import { buildClientOptions } from '../../../functions/aws/clients.ts';
import type { Deadlines } from '../../../functions/middleware/transport.ts';
import { getServingRegion } from '../../../sandbox/aws/front.ts';
import { sleep } from '../../../sandbox/clock.ts';
import { askFrom, finishCall } from '../../simulation/functions/bypass.ts';
import { asked, directServiceOf, isFirstAttempt } from '../../simulation/functions/requests.ts';
import { type Passed, withInterceptor } from '../../simulation/functions/sending.ts';
import { unsigned } from '../../simulation/functions/unsigned.ts';
import type { SimulatedWorld } from '../../simulation/world.ts';
import { directTransport } from '../../support/direct-transport.ts';

/** gdf's default for `--timeout`. */
const timeoutMs = 2500;

const accessKeyId = 'sandbox';

/** The session of a gdf that runs outside every Region, as an administrator, in the world's time. */
export const sessionIn = (world: SimulatedWorld): Session => {
  const { config, clock } = world;
  const link: Session['link'] = {
    credentials: { accessKeyId, secretAccessKey: 'sandbox' },
    transport: (deadlines) => createHandler(world, deadlines),
    log: { info: () => {}, warn: () => {} },
  };
  return {
    config,
    link,
    notices: [],
    flags: formatSessionFlags({ deployment: config.name }),
    awsFlags: '',
    output: 'text',
    connect: (Client, region) => new Client(buildClientOptions(link, region, 'here')),
    withTimeout: (who, look) =>
      Promise.race([
        look,
        sleep(clock, timeoutMs).then(() => ({ outcome: 'dark', detail: `${who} did not respond` }) as const),
      ]),
    target: (region) => ({ region, account: config.account }),
    world: (region, more) => ({
      ...link,
      settings: { region, config, ...more },
      clock: { now: () => new Date(clock.now()), sleep: (ms) => sleep(clock, ms) },
      meter: { count: () => {}, record: () => {} },
    }),
  };
};

/** Reads may bypass the SDK, like a function's calls. A copy of the handler gets every request from the SDK. */
const createHandler = ({ front, clock, bypassesSdk }: SimulatedWorld, deadlines: Deadlines): HttpHandler => {
  const transport = directTransport(front, 'outside', { clock, ...deadlines });
  const handle = async (request: HttpRequest, passed: Passed = {}) =>
    passed.told && isFirstAttempt(request)
      ? { response: await passed.told(request) }
      : transport.handle(request, passed);
  const ask = askFrom('outside', { front: () => front, clock });
  return withInterceptor(unsigned({ ...transport, handle }), async (sent) => {
    const { client, command } = sent;
    const operation = command.constructor.name.replace(/Command$/, '');
    const service = directServiceOf(client.config.serviceId, operation);
    if (!service || !/^(Get|List|Describe)/.test(operation) || !bypassesSdk('gdf')) return sent.send({});
    const region = getServingRegion(service, await asked(client.config.region));
    const call = { service, operation, region, input: command.input, accessKeyId, invocation: undefined };
    return finishCall(sent, ask(call, deadlines));
  });
};
