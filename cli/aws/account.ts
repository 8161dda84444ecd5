import { GetCallerIdentityCommand, STSClient } from '@aws-sdk/client-sts';
import type { Region } from '../../functions/contract/region.ts';
import { attempt } from '../../functions/shared/call-result.ts';
import type { CallResult } from '../../functions/views.ts';
import { type CallTarget, explainFailure, isCredentialFailure, isLocalNetworkFailure } from '../output/failure.ts';
import { terminal } from '../output/terminal.ts';
import { shellQuote } from '../output/text.ts';
import { UsageError } from '../output/usage-error.ts';
import type { Aws } from './connect-to-aws.ts';
import { parseProxySetting } from './proxy.ts';

/**
 * Returns the account that the credentials belong to. Calls STS in all given Regions concurrently and uses the first
 * response. Never rejects.
 */
export const readAccount = ({ connect, withTimeout }: Aws, regions: readonly Region[]): Promise<CallResult<string>> => {
  const getAccount = async (region: Region): Promise<string> => {
    const { Account } = await connect(STSClient, region).send(new GetCallerIdentityCommand({}));
    if (!Account) throw new Error('the response does not include an account');
    return Account;
  };
  const getFirstResponse = () =>
    Promise.any(regions.map(getAccount)).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
  return withTimeout('STS', attempt(getFirstResponse));
};

/**
 * Throws `UsageError` if STS reports that the credentials belong to a different account. Parameters have the same names
 * in every account, so a change would succeed in the wrong one. If STS does not respond, this only warns, because gdf
 * must keep working during an outage.
 */
export const assertExpectedAccount = (
  callerAccount: CallResult<string>,
  { account, profile }: Omit<CallTarget, 'region'>,
): void => {
  if (callerAccount.outcome !== 'answered') {
    // If AWS rejects the credentials, the command itself reports the error.
    if (callerAccount.outcome === 'refused' && isCredentialFailure(callerAccount.detail)) return;
    const reason = explainFailure(callerAccount.detail, { region: 'STS', account, profile });
    terminal.printMessage({
      text: `Could not verify that the credentials belong to account ${account}: ${reason}`,
      style: 'warn',
    });
    if (callerAccount.outcome === 'dark' && !isLocalNetworkFailure(callerAccount.detail))
      terminal.printMessage({ text: formatNetworkHint(), style: 'dim' });
  } else if (callerAccount.value !== account) {
    const subject = profile === undefined ? 'the credentials are' : `the profile ${shellQuote(profile)} is`;
    throw new UsageError(
      `${subject} for account ${callerAccount.value}, but the configuration is for ${account}: use a different --profile or --config`,
    );
  }
};

/** STS is unreachable in every Region, so the cause is probably local. */
const formatNetworkHint = (): string => {
  const proxy = parseProxySetting(process.env)?.url.host;
  const suggestion = proxy === undefined ? 'set HTTPS_PROXY if it needs a proxy' : `check the proxy ${proxy}`;
  return `If no Region responds, check this machine's network: ${suggestion}, or increase --timeout.`;
};
