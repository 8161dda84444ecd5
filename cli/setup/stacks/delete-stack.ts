import { DeleteStackCommand } from '@aws-sdk/client-cloudformation';
import { withInterruptWarning } from '../../output/terminal.ts';
import { connectToStack, type StackAccess, type StackAddress, type StackConnection } from './connect.ts';
import { changeOrExplain, deployOrExplain, formatContinueHint, StackFailed } from './explain.ts';
import { findFailureCause } from './find-cause.ts';
import { printProgress, settleStack, waitForStack } from './wait.ts';

/** Deletes a stack if it exists, and waits until it is gone. Safe to repeat. Throws `UsageError`. */
export const deleteStack = (aws: StackAccess, address: StackAddress): Promise<void> =>
  withInterruptWarning(formatContinueHint(address.name), () =>
    deployOrExplain(address.target, () => deleteAndWait(connectToStack(aws, address))),
  );

export const deleteAndWait = async (connection: StackConnection): Promise<void> => {
  const { client, name } = connection;
  const before = await settleStack(connection);
  if (!before) return;
  printProgress(name, 'deleting');
  await changeOrExplain(connection, () => client.send(new DeleteStackCommand({ StackName: name })));
  const after = await waitForStack(connection, before, { isDeletion: true });
  if (after) throw new StackFailed(`${name} was not deleted: ${await findFailureCause(connection, after)}`);
  printProgress(name, 'deleted');
};
