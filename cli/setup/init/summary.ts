import { existsSync } from 'node:fs';
import path from 'node:path';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import { formatServiceName } from '../../../functions/contract/ecs-services.ts';
import { getKindTraits } from '../../../functions/contract/kinds.ts';
import { formatSessionFlags } from '../../aws/session.ts';
import { getConfigFileName } from '../../config/load-config.ts';
import { gdf, packageRoot } from '../../output/programs.ts';
import { terminal } from '../../output/terminal.ts';
import { compact, type Line, warning } from '../../output/text.ts';
import { isListed } from '../draft/choose-services.ts';
import { formatConfigOption, formatInitCommand, isJsonFile } from '../draft/init-options.ts';
import { printList, warn } from '../draft/messages.ts';
import { formatProtectionTable } from '../draft/overview.ts';
import { describeReplacement } from '../draft/read-protected.ts';
import { formatIngressRules, formatMissingRules } from '../firewall/rule-text.ts';
import type { Review } from './review-config.ts';

/** Prints the caches, the cost, what blocks the deployment, and the next command. The details are in the file. */
export const printSummary = (review: Review): void => {
  const { config, draft, problems, request } = review;
  terminal.printMessage(...formatProtectionTable(draft.choices, draft), '');
  warn(listCaveats(review));
  if (isJsonFile(request.to) && !request.bootstrap) {
    const command = formatInitCommand({ ...request, to: getConfigFileName(request.deployment) });
    terminal.printMessage(compact(`JSON has no comments. To read them: ${command} --dry-run`));
  }
  const blockers = [...problems, ...summariseRules(review)];
  printList('Fix these problems before you deploy:', request.bootstrap ? problems : blockers);
  // After --bootstrap, a rule is the only change that users make to their own infrastructure.
  if (request.bootstrap && review.missingRules.length > 0) terminal.printMessage('', ...formatRules(review));
  const replacement = describeReplacement(
    draft.deployedCaches,
    Object.keys({ ...config.datastores, ...config.backups }),
  );
  if (replacement.length > 0) warn(['', ...replacement]);
  else if (!request.dryRun) {
    const flags = formatConfigOption(request) + formatSessionFlags({ profile: request.profile });
    const command = request.export === undefined ? 'deploy' : `export --to infra/${deploymentNames(config).stem}`;
    terminal.printMessage(
      '',
      compact(`${blockers.length > 0 ? 'Then run' : 'Review the file, and then run'}: ${gdf} ${command}${flags}`),
      ...(isInCdkApp() && !request.bootstrap ? [compact(cdkHint)] : []),
    );
  }
};

const cdkHint = `Or add the GlobalDatastoreFailover construct to your CDK app: ${path.relative('.', path.join(packageRoot, 'docs/stacks.md'))}`;

/** A checkout of this project has a cdk.json of its own. */
const isInCdkApp = (): boolean => existsSync('cdk.json') && path.relative('.', packageRoot) !== '';

const formatRules = ({ config, request, missingRules }: Review): readonly Line[] => {
  if (request.export === undefined || missingRules.some(({ direction }) => direction === 'egress'))
    return formatMissingRules(missingRules, formatSessionFlags({ profile: request.profile }));
  return [
    warning('The functions need inbound rules. Pass these to the module from gdf export:'),
    ...formatIngressRules(config, missingRules)
      .split('\n')
      .map((line) => `  ${line}`),
    "For a group with inline ingress blocks, see that module's README instead.",
  ];
};

const listCaveats = ({ capacity, config, draft, request }: Review): readonly string[] => {
  const unlisted = draft.clients.filter((client) => !isListed(client));
  const count = new Set(unlisted.map((client) => `${client.region} ${formatServiceName(client)}`)).size;
  const unproven = Object.entries(config.backups ?? {}).flatMap(([name, cache]) =>
    getKindTraits(cache).requiresRestoreTest ? name : [],
  );
  return [
    capacity.isUnknown &&
      `This many caches may not fit in one deployment. To check the completed file: ${gdf} validate${formatConfigOption(request)}`,
    count > 0 &&
      `${count} ECS ${count === 1 ? 'service' : 'services'} will not be restarted when an endpoint changes. The comments say what to change.`,
    unproven.length > 0 &&
      `A serverless restore is unproven until a restore test passes in your account: ${unproven.join(', ')}`,
    !(config.pageTo?.length || config.pager || config.chat) &&
      'Nobody will be paged until you add an email address to pageTo.',
    `Terraform or CloudFormation can undo a failover or restore. To prevent that: ${gdf} checklist${formatConfigOption(request)}`,
  ].filter((line) => typeof line === 'string');
};

/** Enough for one cache's inbound and outbound rules. */
const maxPrintedRules = 2;

const summariseRules = ({ rules: { lines }, request }: Review): readonly string[] =>
  lines.length > maxPrintedRules && !isJsonFile(request.to)
    ? [`add the ${lines.length} security group rules that the comment at the top of the file lists`]
    : lines;
