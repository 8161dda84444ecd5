import assert from 'node:assert/strict';
import { CloudWatch } from '@aws-sdk/client-cloudwatch';
import { Lambda } from '@aws-sdk/client-lambda';
import { Sha256 } from '@smithy/core/checksum';
import { SignatureV4 } from '@smithy/signature-v4';
import type { AwsCredentialIdentity } from '@smithy/types';
import { listWorldRegions } from '../../../sandbox/world/datastores.ts';
import { type Call, forward } from '../emulated-aws.ts';
import type { Account } from './account.ts';
import { assumeNewRole } from './roles.ts';
import { isDenial } from './traffic.ts';

/**
 * A call that the emulator does not check would count as authorised. So one call of each kind is sent again from a
 * role without policies.
 */
export const expectEnforcement = async (account: Account): Promise<void> => {
  const { credentials } = await assumeNewRole(account, []);
  const calls = [...account.traffic.authorised];
  const kinds = new Map(calls.map((call) => [describeCall(call), call]));
  for (const [kind, call] of kinds) {
    const response = await forward(account.port, await signAgain(call, credentials));
    assert.ok(isDenial(response), `the emulator does not check ${kind}: it returned ${response.status}`);
  }
  const invocations = await countInvocations(account);
  console.log(`        ${invocations} invocations made ${calls.length} authorised calls of ${kinds.size} kinds`);
};

/** A REST API has no action in its request, so the method stands for it. */
const describeCall = ({ service, action, method }: Call): string => `${service}:${action || method}`;

const signAgain = async (call: Call, credentials: AwsCredentialIdentity): Promise<Call> => {
  const { service, region, url } = call;
  const signer = new SignatureV4({ service, region, credentials, sha256: Sha256, uriEscapePath: service !== 's3' });
  const [{ protocol, hostname, pathname: path }, query] = [url, Object.fromEntries(url.searchParams)];
  const { headers } = await signer.sign({ ...call, protocol, hostname, path, query });
  return { ...call, headers };
};

const countInvocations = async ({ config, aws }: Account): Promise<number> => {
  let count = 0;
  for (const region of listWorldRegions(config))
    for (const { FunctionName } of (await new Lambda(aws(region)).listFunctions({ MaxItems: 100 })).Functions ?? []) {
      const { Datapoints = [] } = await new CloudWatch(aws(region)).getMetricStatistics({
        Namespace: 'AWS/Lambda',
        MetricName: 'Invocations',
        Dimensions: [{ Name: 'FunctionName', Value: FunctionName }],
        StartTime: new Date(Date.now() - 3_600_000),
        EndTime: new Date(Date.now() + 60_000),
        Period: 60,
        Statistics: ['Sum'],
      });
      for (const { Sum = 0 } of Datapoints) count += Sum;
    }
  return count;
};
