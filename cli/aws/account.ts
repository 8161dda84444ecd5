import { GetCallerIdentityCommand, STSClient } from '@aws-sdk/client-sts';
import type { Region } from '../../functions/contract/region.ts';
import type { CallResult } from '../../functions/ports.ts';
import { attempt } from '../../functions/shared/call-result.ts';
import { concernsAllCalls, explain, isLocalNetworkFailure, type Place } from '../failure.ts';
import { terminal } from '../terminal.ts';
import { shellWord } from '../text.ts';
import { UsageError } from '../usage-error.ts';
import { proxyIn } from './proxy.ts';
import type { Aws } from './reach-aws.ts';

/**
 * Returns the account that the credentials belong to. Calls STS in all given Regions concurrently and uses the first
 * response. Never rejects.
 */
export const readAccount = ({ connect, inTime }: Aws, regions: readonly Region[]): Promise<CallResult<string>> => {
  const askIn = async (region: Region): Promise<string> => {
    const { Account } = await connect(STSClient, region).send(new GetCallerIdentityCommand({}));
    if (!Account) throw new Error('the response does not include an account');
    return Account;
  };
  const first = () => Promise.any(regions.map(askIn)).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
  return inTime('STS', attempt(first));
};

/**
 * Throws `UsageError` if STS reports that the credentials belong to a different account. Parameters have the same names
 * in every account, so a change would succeed in the wrong one. If STS does not respond, this only warns, because gdf
 * must keep working during an outage.
 */
export const refuseOtherAccount = (signedIn: CallResult<string>, { account, profile }: Omit<Place, 'region'>): void => {
  if (signedIn.outcome !== 'answered') {
    // If AWS rejects the credentials, the command itself reports the error.
    if (signedIn.outcome === 'refused' && concernsAllCalls(signedIn.detail)) return;
    const why = explain(signedIn.detail, { region: 'STS', account, profile });
    terminal.say({ text: `Could not verify that the credentials belong to account ${account}: ${why}`, style: 'warn' });
    if (signedIn.outcome === 'dark' && !isLocalNetworkFailure(signedIn.detail))
      terminal.say({ text: onSilence(), style: 'dim' });
  } else if (signedIn.value !== account) {
    const whose = profile === undefined ? 'the credentials are' : `the profile ${shellWord(profile)} is`;
    throw new UsageError(
      `${whose} for account ${signedIn.value}, but the configuration is for ${account}: use a different --profile or --config`,
    );
  }
};

/** STS is unreachable in every Region, so the cause is probably local. */
const onSilence = (): string => {
  const proxy = proxyIn(process.env)?.url.host;
  const way = proxy === undefined ? 'set HTTPS_PROXY if it needs a proxy' : `check the proxy ${proxy}`;
  return `If no Region responds, check this machine's network: ${way}, or increase --timeout.`;
};
