import { PublishCommand, SNSClient } from '@aws-sdk/client-sns';
import { variables } from '../contract/environment.ts';
import type { Adapter } from '../middleware/runtime.ts';
import { required } from '../middleware/settings.ts';
import type { Pager } from '../ports.ts';
import { withRunbookUrl } from '../shared/runbook-link.ts';
import { clientsOf } from './clients.ts';

/** SNS takes at most 100 characters of printable ASCII: https://docs.aws.amazon.com/sns/latest/api/API_Publish.html */
const subjectLine = (subject: string): string => subject.replace(/[^\x21-\x7e]+/g, ' ').slice(0, 100);

/** SNS, with this Region's topic. */
export const pager: Adapter<Pager> = (runtime) => {
  const { region, topicArn, config } = runtime.settings;
  const client = clientsOf(runtime, (options) => new SNSClient(options));

  return {
    page: async ({ subject, body }) => {
      await client(region).send(
        new PublishCommand({
          TopicArn: required(topicArn, variables.topicArn),
          Subject: subjectLine(subject),
          Message: withRunbookUrl(config.runbook, body),
        }),
      );
    },
  };
};
