import { Resolver } from 'node:dns/promises';
import { GetParameterCommand, type SSMClient } from '@aws-sdk/client-ssm';
import { PublishedEndpoint } from '../../../functions/contract/published-endpoint.ts';
import type { Clock } from '../../clock.ts';

export interface Target {
  readonly host: string;
  readonly port: number;
}

/** Finds the primary for a client, using only published information. */
export interface EndpointSource {
  /** Returns the latest known target, or undefined if there is none yet. Never blocks. */
  readonly target: () => Target | undefined;
  readonly stop: () => void;
}

/** Runs `work` repeatedly. `work` returns the delay until its next run. The returned function stops the loop. */
export const repeatWithDelay = (clock: Clock, work: () => Promise<number>): (() => void) => {
  let isStopped = false;
  let cancel = (): void => {};
  const runOnce = (): void => {
    void work().then((pauseMs) => {
      if (!isStopped) cancel = clock.after(pauseMs, runOnce);
    });
  };
  runOnce();
  return () => {
    isStopped = true;
    cancel();
  };
};

interface ParameterOptions {
  /** One client for each member Region, so that the application does not depend on any single Region. */
  readonly stores: readonly SSMClient[];
  readonly parameter: string;
  readonly pollMs: number;
  readonly clock: Clock;
}

/** Reads the published endpoint from every member Region and follows the highest epoch seen so far. */
export const createParameterSource = ({
  stores: ssmClients,
  parameter,
  pollMs,
  clock,
}: ParameterOptions): EndpointSource => {
  let latestEndpoint: PublishedEndpoint | undefined;
  const read = async (ssmClient: SSMClient): Promise<void> => {
    try {
      const { Parameter } = await ssmClient.send(new GetParameterCommand({ Name: parameter }));
      const record = PublishedEndpoint.parse(JSON.parse(Parameter?.Value ?? ''));
      if (!latestEndpoint || isNewer(record, latestEndpoint)) latestEndpoint = record;
    } catch {
      // The Region is unreachable or has not published yet. Rely on the other Regions and the next poll.
    }
  };
  const stop = repeatWithDelay(clock, async () => {
    await Promise.all(ssmClients.map(read));
    return pollMs;
  });
  return {
    target: () => {
      const host = latestEndpoint?.configuration ?? latestEndpoint?.primary;
      return latestEndpoint && host !== undefined ? { host, port: latestEndpoint.port } : undefined;
    },
    stop: () => {
      stop();
      for (const ssmClient of ssmClients) ssmClient.destroy();
    },
  };
};

/** Compares epochs by counter, then by Region name. */
const isNewer = ({ epoch: a }: PublishedEndpoint, { epoch: b }: PublishedEndpoint): boolean =>
  a.counter > b.counter || (a.counter === b.counter && a.region > b.region);

interface RecordOptions {
  readonly record: string;
  /**
   * The `dns.takeover` name. It initially points to the takeover Region, so it is only used once it has resolved to the
   * DNS record.
   */
  readonly name?: string | undefined;
  /** DNS does not provide the port, so it comes from the application's configuration. */
  readonly port: number;
  /** The DNS server's address and port. */
  readonly server: string;
  readonly deadlineMs: number;
  readonly clock: Clock;
}

/** Resolves the DNS record, or the takeover name in front of it, and resolves it again when the TTL expires. */
export const createDnsSource = ({ record, name, port, server, deadlineMs, clock }: RecordOptions): EndpointSource => {
  const resolver = new Resolver({ timeout: deadlineMs, tries: 1 });
  resolver.setServers([server]);
  let address: string | undefined;
  let isReady = name === undefined;
  const stop = repeatWithDelay(clock, async () => {
    try {
      isReady ||= (await resolver.resolveCname(name ?? record)).includes(record);
      if (!isReady) return 1000;
      const [answer] = await resolver.resolve4(name ?? record, { ttl: true });
      address = answer?.address ?? address;
      return (answer?.ttl ?? 1) * 1000;
    } catch {
      // The DNS record does not exist yet, or there was no response. The client keeps the last address.
      return 1000;
    }
  });
  return {
    target: () => (address === undefined ? undefined : { host: address, port }),
    stop: () => {
      stop();
      resolver.cancel();
    },
  };
};
