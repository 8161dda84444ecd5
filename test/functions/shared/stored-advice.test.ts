import { expect, test } from '@jest/globals';
import { buildDeleteCommand, describeDeletion } from '../../../functions/backups/deletion.ts';
import { describeFailedCluster } from '../../../functions/backups/restore/evaluate-restored.ts';
import { advice, formatAwsCommand, getAdviceParts, print } from '../../../functions/contract/advice.ts';
import { unnamedDeployment } from '../../../functions/contract/deployment.ts';
import { gdfRestoreCommand } from '../../../functions/paging/pages/cluster-commands.ts';
import { findRejectedMember, parseStoredAdvice } from '../../../functions/shared/stored-advice.ts';

const staging = { account: '', name: 'staging' };
const inTerminal = { ...staging, awsFlags: ' --profile ops', terminal: { program: 'npx gdf', flags: ' --sandbox' } };

test.each([unnamedDeployment, staging])('the commands of a finding that %j stored are read back', (deployment) => {
  const todo = advice`Delete it (${buildDeleteCommand({ region: 'us-west-2', id: 'c', kind: undefined })}). Then run: ${gdfRestoreCommand('c', { test: true, clusterId: 'c-b' })}`;
  expect(parseStoredAdvice(print(deployment, todo))).toEqual(todo);
});

test.each([
  describeFailedCluster({ region: 'us-west-2', replicationGroupId: 'c' }, 'create-failed'),
  `${formatAwsCommand(buildDeleteCommand({ region: 'us-west-2', id: 'c', kind: undefined }))} Then ${formatAwsCommand(buildDeleteCommand({ region: 'us-west-2', id: 'd', kind: undefined }))}`,
  print(unnamedDeployment, describeDeletion({ region: 'us-west-2', id: 'c' }, new Date(0))),
  'aws elasticache wait replication-group-deleted --region us-west-2',
])('each AWS CLI command gets the options that were passed to gdf: %s', (text) => {
  expect(print(inTerminal, parseStoredAdvice(text))).toBe(text.replaceAll('aws ', 'aws --profile ops '));
});

test('a sentence about gdf is not a command', () => {
  expect(parseStoredAdvice('Cause: gdf could not read it.')).toBe('Cause: gdf could not read it.');
});

test.each([
  ['the input: Unrecognized key: "empty"', 'empty'],
  ['the input: cache is missing', undefined],
])('an older release that answers %s has rejected the member %s', (message, member) => {
  expect(findRejectedMember(message)).toBe(member);
});

test('a stored gdf command keeps the Region of a cluster ID', () => {
  const parts = getAdviceParts(parseStoredAdvice('To delete it, run: gdf cleanup catalog@us-east-1. Then wait.'));
  expect(parts).toContainEqual(expect.objectContaining({ kind: 'gdf', value: 'cleanup catalog@us-east-1' }));
});
