import { setTimeout } from 'node:timers/promises';
import { SSM } from '@aws-sdk/client-ssm';
import { PublishedEndpoint } from '../../../functions/contract/published-endpoint.ts';
import type { Account } from './account.ts';
import { away, dnsFor } from './deploy.ts';

/** Far longer than any step needs, because a timing in an emulator says nothing about AWS. */
const patienceMs = 300_000;

/** Polls until `read` returns something. It does not keep the process alive after a step has failed. */
export const until = async <Value>(what: string, read: () => Promise<Value | undefined> | Value | undefined) => {
  const deadline = Date.now() + patienceMs;
  while (Date.now() < deadline) {
    const value = await read();
    if (value) return value;
    await setTimeout(1000, undefined, { ref: false });
  }
  throw new Error(`gave up waiting for ${what}`);
};

/** Waits until the parameter and the DNS record name this Region's cluster, and it acknowledges both clients' writes. */
export const expectWritesIn = async ({ name, aws, zone, clients }: Account, region: string): Promise<void> => {
  const { primary } = await until(`the parameter to name ${region}`, async () => {
    const { Parameters: [parameter] = [] } = await new SSM(aws(away)).getParameters({
      Names: [`/failover/${name}/endpoint`],
    });
    const published = parameter && PublishedEndpoint.parse(JSON.parse(`${parameter.Value}`));
    return published?.primaryRegion === region ? published : undefined;
  });
  const address = await until(`the DNS record to name ${primary}`, () => {
    const [alias, host] = zone.resolver.resolve(dnsFor(name).record, 'A').answers;
    return alias?.data === primary ? host?.data : undefined;
  });
  const since = Date.now();
  await until(`both clients to write to ${primary}`, () =>
    clients.every(({ last }) => last && last.at > since && [primary, address].includes(last.host)),
  );
};

export const expectPage = ({ traffic }: Account, subject: RegExp): Promise<string> =>
  until(`a page that matches ${subject}`, () => traffic.pages.find((page) => subject.test(page)));
