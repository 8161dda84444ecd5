import { expect, test } from '@jest/globals';
import { checkCacheAvailability } from '../../../../functions/backups/io/availability.ts';
import { countKeys } from '../../../../functions/backups/io/count-keys.ts';
import { aDoubt, answered, away, home, spare, withSpare } from '../a-backup.ts';

const cache = { ...withSpare, access: { tls: true, auth: { iam: { user: 'failover' } } } };
const primary = `master.${spare.id}.abc123.use1.cache.amazonaws.com`;
const parameter = { ...aDoubt.parameter, primary, tls: true };

test.each([home, away])('%s signs the IAM token for the spare that it connects to', async (localRegion) => {
  const passwords: unknown[] = [];
  const touchCache = async (_: string, { local, remote }: Record<string, { target: { credentials: object } }>) => {
    passwords.push(...[local, remote].flatMap((part) => part?.target.credentials ?? []));
    return { remote: { reach: 'alive', wrote: true } };
  };
  const ports = {
    topology: { readMember: async () => answered({ primary, port: 6379, shards: [] }) },
    journal: { readAddress: async () => undefined },
    secrets: { credentials: async (_: string, region: string, id?: string) => ({ password: `${id} in ${region}` }) },
    functions: { touchCache },
  } as never;
  await checkCacheAvailability(ports, { localRegion, name: 'catalog', cache, parameter });
  await countKeys(ports, { localRegion, name: 'catalog', cache }, spare);
  expect(passwords).toEqual(Array(2).fill({ password: 'catalog-use1-b in us-east-1' }));
});
