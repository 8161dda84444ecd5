import type { Config } from '../../../../functions/contract/config.ts';
import { listOrNone } from '../../../../functions/contract/config-problem.ts';
import type { Variable } from './blocks.ts';
import { mapConnectStatements, mapFunctionGroups } from './caches.ts';
import { toHcl } from './hcl.ts';

/** Lists the module's inputs. Every configuration has the same ones, so a `module` block survives a new export. Pure. */
export const listVariables = (config: Config): readonly Variable[] => [
  declareRoles('operator_role_names', 'The roles that start failovers and restores. They also get read access.'),
  declareRoles(
    'approver_role_names',
    'The roles that approve failovers. They also get read access. A role that is also an operator can approve its own requests.',
  ),
  declareRoles('reader_role_names', 'The roles that only run gdf status, ready, backups, history and report.'),
  declareRoles(
    'pipeline_role_names',
    'The roles with which Terraform or CloudFormation manages your caches. They are denied creating, deleting and failing over these caches.',
  ),
  declareRoles('ecs_execution_role_names', "The ECS task execution roles that read the caches' parameters."),
  declareTaskRoles(Object.keys(mapConnectStatements(config))),
  declarePagerUrls(config),
  declareIngressRules(Object.keys(mapFunctionGroups(config))),
];

const declareRoles = (name: string, description: string): Variable => ({
  name,
  type: 'set(string)',
  description,
  validations: validateRoles(name, `var.${name}`),
});

const validateRoles = (variable: string, roles: string): Variable['validations'] => [
  {
    condition: `alltrue([for role in ${roles} : can(regex("^[[:word:]+=,.@-]{1,64}$", role))])`,
    message: `In ${variable}, use each role's name, not its ARN or path.`,
  },
  {
    condition: `!anytrue([for role in ${roles} : can(regex("^AWSReservedSSO_", role))])`,
    message: `Remove the AWSReservedSSO_ roles from ${variable}, because only IAM Identity Center can change them. The module's README shows what to add to their permission sets.`,
  },
];

const declareTaskRoles = (caches: readonly string[]): Variable => ({
  name: 'task_role_names',
  type: 'map(set(string))',
  description:
    "For each cache with IAM authentication, the task or pod roles that may connect to all of its clusters, as the user in the cache's access.auth.iam. They get all of that user's permissions, so use it only if they already share that user with the functions.",
  validations: [
    {
      condition: `length(setsubtract(keys(var.task_role_names), ${toHcl(caches)})) == 0`,
      message: `Each key of task_role_names must be a cache with IAM authentication. This export has ${listOrNone(caches)}.`,
    },
    ...validateRoles('task_role_names', 'flatten(values(var.task_role_names))'),
  ],
});

const declarePagerUrls = ({ pager, regions }: Config): Variable => ({
  name: 'pager_urls',
  type: 'map(string)',
  description:
    "For each Region, the URL of your pager's CloudWatch integration. Requires pager: true in the configuration. The URLs are stored in the state.",
  isSensitive: true,
  validations: [
    pager
      ? {
          condition: `contains(["", "${regions.toSorted()}"], join(",", keys(var.pager_urls)))`,
          message: `Each Region sends its own pages, so the keys of pager_urls must be ${regions.join(', ')}.`,
        }
      : {
          condition: 'length(var.pager_urls) == 0',
          message: 'To use pager_urls, set pager: true in the configuration, and export again.',
        },
    {
      condition: 'alltrue([for url in values(var.pager_urls) : can(regex("^https://[^[:space:]]+$", url))])',
      message: 'Each value of pager_urls must be a URL that begins with https:// and has no white space.',
    },
  ],
});

const declareIngressRules = (caches: readonly string[]): Variable => ({
  name: 'ingress_rules',
  type: 'list(object({ cache = string, region = string, security_group_id = string, port = number }))',
  description:
    "The caches' security groups that get an inbound rule for the functions. A serverless cache gets ports 6379 and 6380. Do not list a group that has inline ingress blocks, because Terraform would remove the rule again.",
  validations: [
    {
      condition: `length(setsubtract(var.ingress_rules[*].cache, ${toHcl(caches)})) == 0`,
      message: `In ingress_rules, each cache must be one of ${caches.join(', ')}.`,
    },
    {
      condition: 'alltrue([for rule in var.ingress_rules : can(regex("^sg-[0-9a-f]+$", rule.security_group_id))])',
      message: 'In ingress_rules, each security_group_id must be an ID, such as sg-0a1b2c3d.',
    },
    {
      condition: 'alltrue([for rule in var.ingress_rules : try(rule.port >= 1024 && rule.port <= 65535, false)])',
      message: "In ingress_rules, each port must be the cache's port, such as 6379.",
    },
    {
      condition:
        'length(distinct([for rule in var.ingress_rules : [rule.cache, rule.region]])) == length(var.ingress_rules)',
      message: 'In ingress_rules, list each cache once per Region. One of its security groups is enough.',
    },
  ],
});
