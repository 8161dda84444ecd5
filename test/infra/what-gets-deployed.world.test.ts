import { expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { pageOf } from '../docs/markdown.ts';
import { synthesise } from './synthesised.ts';
import { type SynthesisedStack, stackOf } from './templates.ts';

/** One datastore with the `gdf init` settings that affect resources, and one email address to page. */
const { globalReplicationGroupId, replicationGroups, access, network, preference } = Object(demo.datastores.sessions);
const sessions = { globalReplicationGroupId, replicationGroups, access, network, preference, dns: 'none' as const };
const stacks = synthesise(
  defineConfig({
    ...demo,
    datastores: { sessions: { ...sessions, profile: 'fast' } },
    approveInConsole: true,
    compact: true,
    backups: undefined,
  }),
);

const columns = [/./, /Lambda::Function$/, /IAM::Role$/, /Alarm$/];
const countsOf = (...some: SynthesisedStack[]) =>
  columns.map((type) => some.flatMap((it) => Object.values(it.resources)).filter(({ Type }) => type.test(Type)).length);

test('the "What gets deployed" table in docs/deploy.md matches the templates', () => {
  const sections = pageOf('docs/deploy.md').text.split(/^## /m);
  const section = sections.find((each) => each.startsWith('What gets deployed\n')) ?? '';
  const rows = [...section.matchAll(/^\| (.+?)((?: \| \d+)+) \|$/gm)];
  expect(rows.map(([, name, cells = '']) => [name, cells.split(' | ').slice(1).map(Number)])).toEqual([
    ['`failover-us-east-1`', countsOf(stackOf(stacks, 'failover-us-east-1'))],
    ['`failover-us-west-2`', countsOf(stackOf(stacks, 'failover-us-west-2'))],
    ['`failover-copies-…`, in each of them', countsOf(stackOf(stacks, 'failover-copies-us-east-1'))],
    ['`failover-witness-eu-west-1`', countsOf(stackOf(stacks, 'failover-witness-eu-west-1'))],
    ['total', countsOf(...stacks.values())],
  ]);
});

test('only TouchCache and FenceCache run in a VPC, as docs/peering.md states', () => {
  const inVpc = stackOf(stacks, 'failover-us-west-2')
    .ofType('AWS::Lambda::Function')
    .flatMap(({ Properties }) => (Properties.VpcConfig ? [Properties.FunctionName] : []));
  expect(inVpc).toEqual(['failover-TouchCache-sessions', 'failover-FenceCache-sessions']);
});
