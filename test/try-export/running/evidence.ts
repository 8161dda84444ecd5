import type { Story } from '../stories.ts';
import type { Account } from './account.ts';
import { describeExecution, listExecutions } from './executions.ts';

/** Makes each step fail as soon as a call is denied, and adds the executions and pages to any failure. */
export const withEvidence = (story: Story<Account>): Story<Account> =>
  Object.fromEntries(
    Object.entries(story).map(([what, step]) => [
      what,
      async (account) => {
        try {
          return await Promise.race([account.traffic.failure, step(account)]);
        } catch (error) {
          throw new Error([Object(error).message, ...(await listEvidence(account))].join('\n'));
        }
      },
    ]),
  );

const listEvidence = async ({ config, aws, traffic }: Account): Promise<string[]> => [
  ...(await Promise.all(config.regions.map((region) => listExecutions(aws, region)))).flat().map(describeExecution),
  ...traffic.pages.map((subject) => `page: ${subject}`),
];
