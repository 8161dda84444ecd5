import path from 'node:path';
import { Help, type Option } from '@commander-js/extra-typings';
import { type commands, groups } from '../cli/commands/program.ts';
import { status } from '../cli/commands/status.ts';
import { globalOptionsHeading, helpTexts } from '../cli/config/options.ts';

export const referenceFile = path.join(import.meta.dirname, '../docs/cli.md');

const introduction = `# The command line

\`gdf\` reads state through the AWS API and starts the same workflows that you can start from the AWS console. \`gdf help <command>\` describes a
command's options and exit status, with examples.

    npx gdf status                                         # in a project with the package installed
    npx --package <git URL or tarball> gdf status          # elsewhere; \`npx gdf\` alone would fetch a different package
    script/gdf status                                      # in a checkout
`;

const conventions = `**[The configuration](configuration.md)** is \`failover.config.ts\`, \`.js\` or \`.json\` in the current folder, or the file that you specify with \`--config\`. JSON files can contain comments. Use \`--deployment\` to select one of
[several deployments](deployments.md#select-a-deployment-in-gdf).

**Results** go to standard output, and everything else goes to standard error. On a terminal, gdf wraps lines and tables to fit, but never splits a command, an ARN or a host name. Piped output is not wrapped. Colours are used only on a terminal, and you can turn them off with \`NO_COLOR\`. Use \`--json\` in scripts, because the text output may change.

| exit status | |
|---|---|
| 0 | success |
| 1 | a run was held or failed, or a problem was found |
| 2 | the command was rejected and nothing changed |

**Ctrl-C** stops gdf, but does not stop a run that has already started.

**Permissions:** for read access, you need [the reader policy](../SECURITY.md#permissions) from every Region. To make changes, add the operator or approver policy. \`gdf init\` runs before those policies exist, so it needs the AWS managed policies
\`AmazonElastiCacheReadOnlyAccess\` and \`AmazonRoute53ReadOnlyAccess\`. It uses \`lambda:ListFunctions\` and \`lambda:GetFunction\` to read existing deployments, \`kms:DescribeKey\` to find the replica of a multi-Region key, and \`ec2:DescribeSubnets\` to find the VPC of a serverless cache. It uses \`ec2:DescribeSubnets\` and \`ec2:DescribeSecurityGroups\` to check the security groups. To find your services, it needs \`ecs:ListClusters\`,
\`ecs:ListServices\`, \`ecs:DescribeServices\` and \`ecs:DescribeTaskDefinition\`. If any of these permissions is missing, it prints a warning and still writes the file.

**Startup:** the installed gdf keeps your compiled configuration in \`~/.cache/gdf\`, or under \`XDG_CACHE_HOME\`. It also keeps its own compiled code there, unless you set \`NODE_DISABLE_COMPILE_CACHE=1\`. You can delete that folder at any time.

**Completion:** \`source <(gdf complete zsh)\` or \`source <(gdf complete bash)\`.

[If gdf does not work](runbook.md#break-glass), use the AWS CLI.
`;

const awsAccessSection = `## Reaching AWS

gdf uses the same settings as the AWS CLI.

| purpose | settings | |
|---|---|---|
| credentials | \`--profile\`, \`AWS_PROFILE\`, keys in the environment | IAM Identity Center works in any Region after \`aws sso login\`. A role is assumed in the witness Region, or in a member Region if the witness Region does not respond |
| account | \`account\` in the configuration | credentials for a different account are rejected. gdf calls STS in all configured Regions concurrently. If none responds, it prints a warning and continues |
| endpoints | \`AWS_ENDPOINT_URL\`, \`AWS_ENDPOINT_URL_<SERVICE>\`, \`endpoint_url\` and \`services\` in the profile | each command prints the overrides in use. \`--sandbox\` takes precedence over all of them |
| proxy | \`HTTPS_PROXY\`, \`NO_PROXY\`, or their lowercase forms | an HTTP or HTTPS proxy, with \`user:password@\` if it requires authentication. An endpoint with \`http://\` is called directly |
| certificates | \`AWS_CA_BUNDLE\`, \`ca_bundle\` in the profile | a PEM file, which replaces the default certificate authorities |
| slow links | \`--timeout\`, \`GDF_TIMEOUT\` | by default, gdf waits 2.5 s for a Region. If the Region has responded to any call, gdf waits up to 15 s and says so on standard error. After such a wait has failed, the Region gets 2.5 s for the next minute. \`approve\`, \`failover\`, \`evacuate --failover\` and \`pause --until\` do not extend the wait for a Region that would delay them. \`--timeout\` sets one fixed limit instead |

If an explicit deny, a service control policy or a permissions boundary blocks a call, gdf reports the type of policy. Attaching the stack's policies does not help in that case.
`;

const isGlobal = ({ helpGroupHeading }: Option): boolean => helpGroupHeading === globalOptionsHeading;

/** Generates the text of docs/cli.md from the commands' help. */
export const generateCliReference = (): string =>
  [
    introduction,
    ...Object.entries(groups).map(([heading, members]) => formatTable(heading, members.map(formatCommandRow))),
    '## Conventions\n',
    conventions,
    '## Shared options\n',
    'Options can appear before or after the command. `gdf --version` prints the version. All commands except `drill` and `sandbox` accept these options:\n',
    formatTable('option', status.options.filter(isGlobal).map(formatOptionRow)),
    awsAccessSection,
  ].join('\n');

const formatCommandRow = (command: (typeof commands)[number]): string => {
  const task = helpTexts.get(command)?.task;
  return `| \`gdf ${command.name()}\` | ${task ? `[${command.summary()}](${task})` : command.summary()} |`;
};

const formatOptionRow = (option: Option): string => `| \`${option.flags}\` | ${new Help().optionDescription(option)} |`;

const formatTable = (title: string, rows: readonly string[]): string =>
  [`| ${title} | |`, '|---|---|', ...rows, ''].join('\n');
