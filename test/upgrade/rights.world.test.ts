import { expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import { withService } from '../../sandbox/application/plan.ts';
import { deployAssembly, readAssembly } from '../../sandbox/cloudformation.ts';
import type { PolicyDocument } from '../../sandbox/iam/policy.ts';
import type { Iam } from '../../sandbox/iam.ts';
import { getCloudAssembly } from '../../sandbox/world.ts';
import { usualConfig } from '../infra/usual-config.ts';
import { configOf } from '../simulation/assembly/shapes.ts';
import { targetsForTest } from '../support/deploy-targets.ts';
import { manyDatastores } from '../support/many-datastores.ts';
import { skipped, withRelease } from './played.ts';
import { newestRelease, releasedAssembly, toReleasedConfig } from './released.ts';
import { LiveStack } from './stack-update.ts';

/* Checks what the roles allow after each operation in a simulated stack update. No functions run. */

/** Has every kind of function, and is large enough that statements overflow into managed policies. */
const large = {
  ...manyDatastores(24, { nameLength: 20 }),
  backups: demo.backups,
  dashboard: true,
  approveInConsole: true,
};
const config = withService(large, 'catalog');

const synthesise = async () => ({
  release: releasedAssembly(newestRelease, config),
  plain: await getCloudAssembly(config),
  compact: await getCloudAssembly({ ...config, compact: true }),
});
let synthesised: ReturnType<typeof synthesise> | undefined;
const assemblies = () => {
  synthesised ??= synthesise();
  return synthesised;
};

withRelease.each([
  ['release', 'plain'],
  ['release', 'compact'],
  ['plain', 'compact'],
] as const)(
  `no function, schedule or workflow lacks a permission during an update from %s to %s${skipped}`,
  async (from, to) => {
    const all = await assemblies();
    expect(JSON.stringify(readAssembly(all[to]).stacks)).toContain('OverflowPolicy');
    for (const reversed of [false, true])
      expect(await findPermissionGaps(all[from], { to: all[to], reversed })).toEqual([]);
  },
);

withRelease.each([
  [1, 1],
  [2, 5],
  [13, 12],
])(
  `an upgrade of a compact stack with %i datastores and %i caches interrupts no permission and deletes nothing${skipped}`,
  async (datastores, caches) => {
    const compact = usualConfig({ datastores, caches }, 'iam');
    const [from, to] = [releasedAssembly(newestRelease, toReleasedConfig(compact)), await getCloudAssembly(compact)];
    for (const reversed of [false, true]) expect(await findPermissionGaps(from, { to, reversed })).toEqual([]);
    const { stacks } = await deployed(from);
    const deleted: string[] = [];
    for (const stack of stacks)
      for await (const { action, resource } of stack.update(readAssembly(to), { reversed: false }))
        if (action === 'delete') deleted.push(resource.logicalId);
    expect(deleted).toEqual([]);
  },
);

/** A shared role shrinks to its first function's permissions while the other functions are still using it. */
withRelease(
  `turning compact off leaves functions without permissions until the update reaches them${skipped}`,
  async () => {
    const { compact, plain } = await assemblies();
    expect(await findPermissionGaps(compact, { to: plain, reversed: false })).toContainEqual(
      expect.stringMatching(/PublishParameters.* lacks .* after update .*AssessHealthRole/),
    );
  },
);

test('adding the first datastore deletes no function or alarm, and interrupts no permission', async () => {
  const full = { ...configOf('seven', { compact: true, channels: true }), witness: undefined };
  const [from, to] = [await getCloudAssembly({ ...full, datastores: {} }), await getCloudAssembly(full)];
  for (const reversed of [false, true]) expect(await findPermissionGaps(from, { to, reversed })).toEqual([]);
});

const deployed = async (directory: string) => {
  const services = targetsForTest();
  const stacks = await deployAssembly(directory, services);
  return { stacks: LiveStack.allOf(readAssembly(directory), { stacks, services }), iam: services.iam };
};

/**
 * Lists the resources that lack a permission after an operation, although they have it both before and after the
 * update. Permission to write to a replaced log group therefore does not count. At the end, the roles must match a
 * first deployment.
 */
const findPermissionGaps = async (
  from: string,
  { to, reversed }: { to: string; reversed: boolean },
): Promise<string[]> => {
  const [{ stacks, iam }, fresh] = [await deployed(from), await deployed(to)];
  const assembly = readAssembly(to);
  const gaps = new Map<string, string>();
  for (const [index, stack] of stacks.entries()) {
    const after = listPermissionsByResource(fresh.stacks[index] as LiveStack, fresh.iam);
    const before = listPermissionsByResource(stack, iam);
    const checked = new Map(before);
    for await (const { action, resource } of stack.update(assembly, { reversed }))
      for (const [id, permissions] of listPermissionsByResource(stack, iam)) {
        if (checked.get(id) === permissions || gaps.has(id)) continue;
        checked.set(id, permissions);
        const [old = new Set<string>(), next = new Set<string>()] = [before.get(id), after.get(id)];
        const lost = [...old, ...next].find(
          (right) => !covers(permissions, right) && covers(old, right) && covers(next, right),
        );
        if (lost) gaps.set(id, `${id} lacks ${lost} after ${action} ${resource.logicalId}`);
      }
  }
  expect(rolesIn(iam)).toEqual(rolesIn(fresh.iam));
  return [...gaps.values()];
};

const patternsIn = new WeakMap<object, readonly RegExp[]>();

/** A list of resources can replace a pattern, so a permission also counts if a pattern matches it. */
const covers = (permissions: ReadonlySet<string>, right: string): boolean => {
  if (permissions.has(right)) return true;
  const patterns =
    patternsIn.get(permissions) ??
    [...permissions]
      .filter((each) => each.includes('*') && !each.includes(' if '))
      .map((each) => new RegExp(`^${each.replace(/[^\w *]/g, '\\$&').replaceAll('*', '\\S*')}$`));
  patternsIn.set(permissions, patterns);
  return patterns.some((pattern) => pattern.test(right));
};

const rolesIn = (iam: Iam) =>
  Object.fromEntries(
    iam.roles().map(({ arn, policies }) => [arn, policies.map((each) => JSON.stringify(each)).sort()]),
  );

/** Returns the current permissions of each resource that has a role. */
const listPermissionsByResource = ({ resources, region }: LiveStack, iam: Iam): Map<string, ReadonlySet<string>> =>
  new Map(
    [...resources].flatMap(([id, { properties }]) => {
      const arn = properties.Role ?? properties.RoleArn ?? Object(properties.Target).RoleArn;
      return arn === undefined ? [] : [[`${id} in ${region}`, listRolePermissions(iam.role(arn)?.policies ?? [])]];
    }),
  );

/** A cache. An operation either gives a role a new policy list or appends to its list. */
const known = new WeakMap<object, { count: number; rights: ReadonlySet<string> }>();

/** Each permission is also listed without its conditions, so that it still counts if the update changes them. */
const listRolePermissions = (policies: readonly PolicyDocument[]): ReadonlySet<string> => {
  const cached = known.get(policies);
  if (cached?.count === policies.length) return cached.rights;
  const permissions = new Set<string>();
  for (const { effect, actions, resources, conditions } of policies.flat()) {
    if (effect !== 'Allow') continue;
    const when = JSON.stringify(conditions);
    for (const action of actions.patterns)
      for (const resource of resources.patterns)
        permissions.add(`${action} on ${resource}`).add(`${action} on ${resource} if ${when}`);
  }
  known.set(policies, { count: policies.length, rights: permissions });
  return permissions;
};
