import { expect, test } from '@jest/globals';
import { print } from '../../../functions/contract/advice.ts';
import type { Config } from '../../../functions/contract/config.ts';
import type { Page } from '../../../functions/contract/page.ts';
import { composePage } from '../../../functions/paging/pages/compose.ts';
import { isPasswordCopy } from '../../../functions/shared/password-copy.ts';
import { configOf, secretIn } from '../../simulation/assembly/shapes.ts';

const copied = configOf('isolated');
const region = 'us-west-2';
const arn = secretIn(copied, { name: 'catalog', region });

const namesCommand = (
  fact: string,
  { config = copied, kind = 'difference' }: { config?: Config; kind?: Page['kind'] } = {},
): boolean =>
  composePage(
    {
      kind,
      datastore: 'catalog',
      region,
      clients: { state: 'unchecked' },
      facts: [fact],
      runbookSections: ['Backups'],
    },
    config,
  ).facts.some((line) => /run: gdf.* bootstrap$/.test(print(config, line)));

test.each([
  ['a write failed: WRONGPASS', true],
  ["Secrets Manager can't find the specified secret value for staging label: AWSCURRENT", true],
  [`SettingMissing: ${arn}: expected only the AUTH token`, true],
  ['a write failed: NOPERM', false],
  [`not authorized to perform: secretsmanager:GetSecretValue on resource: ${arn} because no policy allows it`, false],
])('a page names gdf bootstrap only if a refresh could help: %s', (fact, isNamed) => {
  expect(namesCommand(fact)).toBe(isNamed);
});

test.each([
  ["the team's own secret", { config: configOf('spares') }],
  ["another deployment's copy", { config: { ...copied, name: 'staging' } }],
  ['a cluster that was restored with the stale password', { kind: 'restored' }],
] as const)('a page does not name it for %s', (_, context) => {
  expect(namesCommand('WRONGPASS', context)).toBe(false);
});

test.each([
  ['catalog', 'failover-bootstrap/catalog', true],
  ['catalog-europe', 'failover-bootstrap/catalog-europe', true],
  ['catalog', 'failover-bootstrap/catalog-europe', false],
])('the end of a name is not mistaken for the suffix of an ARN: %s, %s', (name, secret, isCopy) => {
  expect(isPasswordCopy(copied, { name, secret })).toBe(isCopy);
});
