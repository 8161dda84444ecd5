import path from 'node:path';
import { Help, type Option } from '@commander-js/extra-typings';
import { status } from './commands/status.ts';
import { capital, dryRunOption, everywhere, exitOf, reasonOption, textsOf, yesOption } from './options.ts';
import { type commands, groups } from './program.ts';

export const referenceFile = path.join(import.meta.dirname, '../docs/cli.md');

const introduction = `# The command line

\`gdf\` reads through the AWS API, and starts the same workflows as the AWS console. This page lists every command and
option. [Operations](operations.md) shows each task, and \`gdf <command> --help\` has examples.

    npx gdf status                                         # in a project that has the package
    npx --package <git URL or tarball> gdf status          # elsewhere; \`npx gdf\` alone would fetch another package
    script/gdf status                                      # in a checkout
`;

const conventions = `**[The configuration](configuration.md)** is \`failover.config.ts\`, \`.js\` or \`.json\` in the current folder, or the file that
\`--config\` names. gdf reads all three on Node 20 and later. JSON may have comments. \`--deployment\` chooses one of
[several deployments](deployments.md#choose-one-in-gdf).

**Results** go to standard output, and everything else to standard error. On a terminal, gdf fits lines and tables to the
width, but never breaks a command, an ARN or a host name. A pipe gets each line whole. Colours appear only on a terminal, and
not with \`NO_COLOR\`. Scripts should read \`--json\`, because the text may change.

| exit status | |
|---|---|
| 0 | done |
| 1 | a run stopped or failed, or a problem was found |
| 2 | the command was refused, and nothing changed |

**Ctrl-C** stops gdf, but not a run that has started.

**Permissions:** to read, you need [the readers' policy](../SECURITY.md#permissions) of every Region. To change something,
add the operators' or the approvers'. \`gdf init\` runs before those exist, and needs AWS's
\`AmazonElastiCacheReadOnlyAccess\` and \`AmazonRoute53ReadOnlyAccess\`. With \`lambda:ListFunctions\` it sees what is
deployed, with \`kms:DescribeKey\` the replica of a multi-Region key, and with \`ec2:DescribeSubnets\` the VPC of a serverless cache.
With that and \`ec2:DescribeSecurityGroups\` it checks the security groups. To find your services, it needs \`ecs:ListClusters\`,
\`ecs:ListServices\`, \`ecs:DescribeServices\` and \`ecs:DescribeTaskDefinition\`. If one of these is missing, it warns and still writes its file.

**Completion:** \`source <(gdf complete zsh)\` or \`source <(gdf complete bash)\`.

[If gdf does not work](runbook.md#break-glass), the AWS CLI does.
`;

const reachingAws = `## Reaching AWS

gdf reads the settings of the AWS CLI.

| what | settings | |
|---|---|---|
| credentials | \`--profile\`, \`AWS_PROFILE\`, keys in the environment | IAM Identity Center works in any Region, after \`aws sso login\`. A role is assumed in the witness Region, or in a member Region if that does not answer |
| account | \`account\` in the configuration | credentials of another account are refused. gdf asks STS in all Regions of the configuration at once; if none answers, it warns and goes on |
| endpoints | \`AWS_ENDPOINT_URL\`, \`AWS_ENDPOINT_URL_<SERVICE>\`, \`endpoint_url\` and \`services\` of the profile | each command prints those in use. \`--sandbox\` outranks them all |
| proxy | \`HTTPS_PROXY\`, \`NO_PROXY\`, also in lower case | an HTTP or HTTPS proxy, with \`user:password@\` if it needs a login. An endpoint with \`http://\` is called directly |
| certificates | \`AWS_CA_BUNDLE\`, \`ca_bundle\` of the profile | a PEM file, which replaces the usual certificate authorities |
| slow links | \`--timeout\`, \`GDF_TIMEOUT\` | a Region that takes longer is shown as one that does not answer |

If an explicit deny, a service control policy or a permissions boundary refuses a call, gdf names that type of policy.
None of the stack's policies helps then.
`;

/** Options that mean the same in every command that has them. */
const common = [reasonOption(), dryRunOption(), yesOption()];
const isCommon = ({ long }: Option): boolean => common.some((option) => option.long === long);
const isEverywhere = ({ helpGroupHeading }: Option): boolean => helpGroupHeading === everywhere;

/** The text of docs/cli.md, made from the commands' help. */
export const reference = (): string =>
  [
    introduction,
    overview(),
    conventions,
    '## Shared options\n',
    'Options may stand before or after the command. `gdf --version` prints the version. Every command below takes these, except `drill` and `sandbox`:\n',
    tableOf(status.options.filter(isEverywhere)),
    'A command takes these if its first line names them:\n',
    tableOf(common),
    ...Object.entries(groups).flatMap(([heading, members]) => [`## ${heading}\n`, ...members.map(sectionOf)]),
    reachingAws,
  ].join('\n');

const overview = (): string => {
  const rows = Object.entries(groups).map(([heading, members]) => {
    const links = members.map((command) => `[${command.name()}](#gdf-${command.name()})`);
    return `| ${heading} | ${links.join(', ')} |`;
  });
  return ['| group | commands |', '|---|---|', ...rows, ''].join('\n');
};

const sectionOf = (command: (typeof commands)[number]): string => {
  const texts = textsOf.get(command);
  const shared = command.options.filter(isCommon).map(({ long }) => `[${long}]`);
  const own = command.options.filter((option) => !isCommon(option) && !isEverywhere(option));
  const about = texts?.task
    ? [`[${capital(texts.summary)}](${texts.task}).`, ...exitOf(texts)].join(' ')
    : command.description();
  return [
    `### gdf ${command.name()}\n`,
    `    ${['gdf', command.name(), command.usage(), ...shared].join(' ')}\n`,
    `${about}\n`,
    ...(own.length > 0 ? [tableOf(own)] : []),
    // The options of such a command belong to another program.
    ...(command.options.length === 0 ? [`${texts?.examples.map((example) => `    ${example}`).join('\n')}\n`] : []),
  ].join('\n');
};

const tableOf = (options: readonly Option[]): string => {
  const rows = options.map((option) => `| \`${option.flags}\` | ${new Help().optionDescription(option)} |`);
  return ['| option | |', '|---|---|', ...rows, ''].join('\n');
};
