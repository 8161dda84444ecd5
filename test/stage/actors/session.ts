import type { Session } from '../../../cli/aws/session.ts';
import { formatSessionFlags } from '../../../cli/aws/session.ts';
import { buildClientOptions } from '../../../functions/aws/clients.ts';
import { sleep } from '../../../sandbox/clock.ts';
import { unsigned } from '../../simulation/functions/unsigned.ts';
import type { SimulatedWorld } from '../../simulation/world.ts';
import { directTransport } from '../../support/direct-transport.ts';

/** gdf's default for `--timeout`. */
const timeoutMs = 2500;

/** The session of a gdf that runs outside every Region, as an administrator, in the world's time. */
export const sessionIn = ({ config, clock, front }: SimulatedWorld): Session => {
  const link: Session['link'] = {
    credentials: { accessKeyId: 'sandbox', secretAccessKey: 'sandbox' },
    transport: (deadlines) => unsigned(directTransport(front, 'outside', { clock, ...deadlines })),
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
