import type { Config } from '../../../../functions/contract/config.ts';
import { hasServices } from '../../../../functions/contract/ecs-services.ts';
import { hasDatastores, listConfiguredCaches } from '../../../../functions/contract/protected-caches.ts';
import { hasBackups } from '../../../../infra/policies/statements.ts';
import { abbreviateNames } from '../../../output/text.ts';
import { listCachesWithClients } from '../../export/terraform/caches.ts';
import { hasNodeBasedCaches, mayHaveUsers } from './groups.ts';

/** The steps that gdf reads from the account. */
export const checkIds = [
  'stacks',
  'rules',
  'parameter-groups',
  'user-groups',
  'concurrency',
  'readiness',
  'restore-tests',
  'email',
  'pager',
  'chat',
  'parameters',
  'services',
  'tasks',
] as const;
export type CheckId = (typeof checkIds)[number];

export const groupTitles = {
  recovery: 'Backups and failover',
  operations: 'Paging and access',
  applications: 'Applications that follow a cutover',
} as const;

/** gdf cannot check a manual step. Its `section` is the title of its instructions in `gdf checklist`. */
type Entry = { readonly title: string } & (
  | { readonly id: CheckId; readonly isManual: false }
  | { readonly id: string; readonly isManual: true; readonly section: string }
);
export type Step = Entry & { readonly group: keyof typeof groupTitles };

/** Lists the rows of `gdf checklist --check` that apply to a configuration. Pure. */
export const listCheckSteps = (config: Config): readonly Step[] => [
  ...inGroup('recovery', listRecoverySteps(config)),
  ...inGroup('operations', listOperationSteps(config)),
  ...inGroup('applications', listApplicationSteps(config)),
];

type Entries = readonly (Entry | false | undefined)[];

const inGroup = (group: Step['group'], entries: Entries): readonly Step[] =>
  entries.flatMap((entry) => (entry ? { ...entry, group } : []));

const checked = (id: CheckId, title: string): Entry => ({ id, title, isManual: false });

const manual = (id: string, [title, section]: readonly [string, string]): Entry => ({
  id,
  title,
  isManual: true,
  section,
});

const listRecoverySteps = (config: Config): Entries => [
  checked('stacks', 'Deploy the stacks'),
  checked('rules', 'Let the functions reach the caches'),
  hasNodeBasedCaches(config) && checked('parameter-groups', 'Copy the custom parameters to the recovery Region'),
  mayHaveUsers(config) && checked('user-groups', 'Create the same users in each Region (passwords are not compared)'),
  checked('concurrency', 'Have enough Lambda concurrency in each Region'),
  checked('readiness', 'Pass the readiness checks'),
  hasBackups(config) && checked('restore-tests', 'Test the restores'),
  listConfiguredCaches(config).some(([, { access }]) => access.auth !== 'none') &&
    manual('cache-users', ["Check the functions' access string", 'Permissions in the cache']),
  manual('protection', ['Protect the caches from your pipeline', 'Protect your caches']),
  hasBackups(config) && manual('quotas', ['Check the ElastiCache quotas in the recovery Region', 'Rehearse in AWS']),
  hasDatastores(config) && manual('switchovers', ['Run the trial, and switch over and back', 'Rehearse in AWS']),
];

const listOperationSteps = ({ pageTo, pager, chat }: Config): Entries => [
  (pageTo.length > 0 || !(pager || chat)) && checked('email', 'Confirm the email subscriptions'),
  pager
    ? checked('pager', 'Subscribe your pager')
    : manual('pager', ['If you have a pager, set pager: true', 'Subscribe to pages']),
  chat && checked('chat', 'Subscribe your chat channel'),
  manual('test-page', ['Send a test page', 'Verify']),
  manual('access', ['Grant access to your engineers', 'Grant access']),
];

const listApplicationSteps = (config: Config): Entries => {
  const section = 'Connect your applications';
  const caches = listCachesWithClients(config);
  const unlisted = caches.flatMap(([name, cache]) => (hasServices(cache) ? [] : name));
  const isAnyListed = unlisted.length < caches.length;
  return [
    checked('parameters', 'Publish the endpoints in Parameter Store'),
    isAnyListed && checked('services', 'Make each ECS service read the parameters'),
    isAnyListed && checked('tasks', 'Start a task of each service in each Region'),
    unlisted.length > 0 && manual('clients', [`Connect the clients of ${abbreviateNames(unlisted)}`, section]),
    caches.some(([, { access }]) => 'iam' in Object(access.auth)) &&
      manual('task-roles', ['Allow IAM authentication to every cluster', section]),
    manual('network', [
      "Let applications reach each Region's caches",
      caches.some(([, { network }]) => Object.values(network).some(({ isolated }) => isolated))
        ? section
        : 'Security group rules',
    ]),
    manual('traffic', ['Prepare to shift your traffic', section]),
  ];
};
