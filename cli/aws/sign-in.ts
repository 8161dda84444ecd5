import { getDefaultRoleAssumer, getDefaultRoleAssumerWithWebIdentity } from '@aws-sdk/client-sts';
import { defaultProvider } from '@aws-sdk/credential-provider-node';
import type { Region } from '../../functions/contract/region.ts';
import type { Credentials, Transport } from '../../functions/middleware/transport.ts';
import { failureKindOf } from '../../functions/shared/call-result.ts';
import { terminal } from '../terminal.ts';

/** Longer than for other calls, because no command works without credentials. */
const deadlines = { connectionTimeout: 3000, requestTimeout: 10_000, maxAttempts: 2 };

/**
 * The credentials that the AWS CLI would find, for all Regions. A role is assumed in the first of `regions` whose STS
 * answers, so that a lost Region locks nobody out.
 */
export const credentialsVia = (transport: Transport, regions: readonly Region[]): (() => Promise<Credentials>) => {
  const network = () => ({ requestHandler: transport(deadlines), maxAttempts: deadlines.maxAttempts });
  return defaultProvider({
    // No Region here: it would outrank `sso_region`, the only Region in which IAM Identity Center knows the session.
    clientConfig: network(),
    roleAssumer: (source, role) =>
      inFirstThatAnswers(regions, (region) => getDefaultRoleAssumer({ ...network(), region })(source, role)),
    roleAssumerWithWebIdentity: (role) =>
      inFirstThatAnswers(regions, (region) => getDefaultRoleAssumerWithWebIdentity({ ...network(), region })(role)),
    mfaCodeProvider: (device) => terminal.ask(`MFA code for ${device}: `),
  });
};

const inFirstThatAnswers = async <T>(
  [region = '', ...others]: readonly Region[],
  call: (region: Region) => Promise<T>,
): Promise<T> => {
  try {
    return await call(region);
  } catch (error) {
    if (others.length === 0 || failureKindOf(error) !== 'dark') throw error;
    return inFirstThatAnswers(others, call);
  }
};
