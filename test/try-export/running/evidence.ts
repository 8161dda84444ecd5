import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { Story } from '../stories.ts';
import type { Account } from './account.ts';
import { describeExecution, listExecutions } from './executions.ts';

/** `gdf` waits as long as an execution runs, and one that loops would outlast the GitHub job. */
const stepMinutes = 10;

const timeOut = async (): Promise<never> => {
  await setTimeout(stepMinutes * 60_000, undefined, { ref: false });
  throw new Error(`the step did not finish in ${stepMinutes} minutes`);
};

/** Fails a step as soon as a call is denied, and adds the executions, errors and pages to any failure. */
export const withEvidence = (story: Story<Account>): Story<Account> =>
  Object.fromEntries(
    Object.entries(story).map(([what, step]) => [
      what,
      async (account) => {
        try {
          return await Promise.race([account.traffic.failure, timeOut(), step(account)]);
        } catch (error) {
          throw new Error([Object(error).message, ...(await listEvidence(account))].join('\n'));
        }
      },
    ]),
  );

const listEvidence = async ({ config, aws, traffic, folder }: Account): Promise<string[]> => [
  ...(await Promise.all(config.regions.map((region) => listExecutions(aws, region)))).flat().map(describeExecution),
  ...new Set((await readFile(path.join(folder, 'function-errors.log'), 'utf8').catch(() => '')).match(/.+/g)),
  ...traffic.pages.map((subject) => `page: ${subject}`),
];
