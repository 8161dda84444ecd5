import { createHash } from 'node:crypto';
import type { Call, Principal, Service } from '../aws/service.ts';
import type { DeployedResource, DeployedStack } from '../cloudformation.ts';
import type { RoleCredentials } from '../lambda.ts';

export interface RegionAndAccount {
  readonly region: string;
  readonly account: string;
}

/** Calls an operation directly, bypassing HTTP and IAM. Input and output have the SDK's shapes. */
export const callAsAdministrator = async (
  service: Service,
  operation: string,
  { input, region, account }: RegionAndAccount & { readonly input: unknown },
): Promise<unknown> => {
  const run = service.operations[operation];
  if (!run) throw new Error(`the sandbox has no ${service.id}:${operation}`);
  const call: Call = {
    service: service.id,
    operation,
    region,
    from: 'outside',
    account,
    principal: { kind: 'administrator' },
    requestId: 'sandbox',
    allows: () => true,
  };
  return await run(input, call);
};

/**
 * Finds a deployed resource in a Region by physical name or CDK construct id. The construct id is the last part of the
 * logical id, before the eight-character hash that the CDK appends.
 */
export const findDeployedResource = (
  stacks: readonly DeployedStack[],
  { type, region, name }: { type: string; region: string; name: string },
): DeployedResource => {
  const candidates = stacks
    .filter((stack) => stack.region === region)
    .flatMap(({ resources }) => resources.filter((resource) => resource.type === type));
  const constructId = name.replaceAll(/[^A-Za-z0-9]/g, '');
  const byName = candidates.filter(({ ref, attributes }) => ref === name || attributes?.Arn === name);
  const matches =
    byName.length > 0 ? byName : candidates.filter(({ logicalId }) => stripHash(logicalId).endsWith(constructId));
  const bestMatch = matches.toSorted((a, b) => a.logicalId.length - b.logicalId.length)[0];
  if (bestMatch) return bestMatch;
  throw new RangeError(
    `no ${type} named ${name} in ${region}; there are ${candidates.map(({ ref }) => ref).join(', ')}`,
  );
};

const stripHash = (logicalId: string): string => logicalId.replace(/[0-9A-F]{8}$/, '');

/** Issues role credentials. The gateway identifies a caller by the access key that signed the request. */
export class Credentials {
  readonly byAccessKey = new Map<string, Principal>();

  /** Lambda uses the function name as the role session name, which distinguishes functions that share a role. */
  readonly of = (roleArn: string, session: string): RoleCredentials => {
    const digest = createHash('sha256').update(`${roleArn}/${session}`).digest('hex').toUpperCase();
    const accessKeyId = `ASIA${digest.slice(0, 16)}`;
    this.byAccessKey.set(accessKeyId, { kind: 'role', roleArn, session });
    return { accessKeyId, secretAccessKey: digest.slice(16, 56), sessionToken: digest };
  };
}
