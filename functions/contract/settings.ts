import type { Config } from './config.ts';
import type { Region } from './region.ts';

/**
 * The environment variables that deployed functions need, in addition to those that Lambda sets. Each function only
 * gets the variables that it uses.
 */
export const variables = {
  journalTable: 'JOURNAL_TABLE',
  topicArn: 'TOPIC_ARN',
  pagerTopicArn: 'PAGER_TOPIC_ARN',
  chatTopicArn: 'CHAT_TOPIC_ARN',
  stateMachineArn: 'STATE_MACHINE_ARN',
  /** The queue that schedules the checks for the `fast` profile. Absent without that profile. */
  queueUrl: 'QUEUE_URL',
  /** Identifies the deployed configuration and code. It is computed in `infra/`. */
  deployment: 'DEPLOYMENT',
  /** For `Restart`: a value that changes each time that the function is created. */
  installation: 'INSTALLATION',
} as const;

/** The settings that a deployed function has in addition to its payload. */
export interface Settings extends Partial<Readonly<Record<keyof typeof variables, string | undefined>>> {
  /** The Region in which this code is running, which is the only Region that it may promote. */
  readonly region: Region;
  readonly config: Config;
}
