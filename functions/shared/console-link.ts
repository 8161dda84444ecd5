import { getRegionPartition } from '../contract/aws-regions.ts';

/** The isolated partitions have no public console, so no links are built for them. */
const domains: Readonly<Record<string, string>> = {
  aws: 'aws.amazon.com',
  'aws-cn': 'amazonaws.cn',
  'aws-eusc': 'amazonaws-eusc.eu',
  'aws-us-gov': 'amazonaws-us-gov.com',
};

/** Builds the AWS console link for an execution. */
export const buildExecutionLink = (arn: string): string | undefined =>
  buildConsoleLink(getArnRegion(arn), `v2/executions/details/${escapeArn(arn)}`);

/** Builds the link to a workflow's state machine, in the same deployment and Region as a `failover` execution. */
export const buildWorkflowLink = (name: string, execution: string): string | undefined =>
  buildConsoleLink(
    getArnRegion(execution),
    `statemachines/view/${execution.replace(/:execution:([^:]*)failover:.*/, `:stateMachine:$1${name}`)}`,
  );

/** Builds the link to a Region's list of state machines. */
export const buildWorkflowListLink = (region: string): string | undefined => buildConsoleLink(region, 'statemachines');

const getArnRegion = (arn: string): string => arn.split(':')[3] ?? '';

/** Uses the Region's own console host, so that the link does not depend on a Region that is down. */
const buildConsoleLink = (region: string, view: string): string | undefined => {
  const domain = domains[getRegionPartition(region) ?? ''];
  return domain && `https://${region}.console.${domain}/states/home?region=${region}#/${view}`;
};

/**
 * Users choose execution names, so every character that could end the link in an email or be interpreted in a chat is
 * escaped.
 */
const escapeArn = (arn: string): string =>
  arn.replace(/[^\w:-]/gu, (character) => Buffer.from(character).toString('hex').toUpperCase().replace(/../g, '%$&'));
