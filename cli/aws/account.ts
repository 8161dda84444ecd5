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

/** The account of the credentials. Asks STS in all these Regions at once, and takes the first answer. Never rejects. */
export const readAccount = ({ connect, inTime }: Aws, regions: readonly Region[]): Promise<CallResult<string>> => {
  const askIn = async (region: Region): Promise<string> => {
    const { Account } = await connect(STSClient, region).send(new GetCallerIdentityCommand({}));
    if (!Account) throw new Error('the answer names no account');
    return Account;
  };
  const first = () => Promise.any(regions.map(askIn)).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
  return inTime('STS', attempt(first));
};

/**
 * Throws `UsageError` if STS says that the credentials are of another account: parameters have the same names there, so a
 * change would succeed in the wrong place. Without an answer it only warns, because gdf must work in an outage.
 */
export const refuseOtherAccount = (signedIn: CallResult<string>, { account, profile }: Omit<Place, 'region'>): void => {
  if (signedIn.outcome !== 'answered') {
    // The command itself reports credentials that AWS does not accept.
    if (signedIn.outcome === 'refused' && concernsAllCalls(signedIn.detail)) return;
    const why = explain(signedIn.detail, { region: 'STS', account, profile });
    terminal.say({ text: `Not checked that the credentials are of account ${account}: ${why}`, style: 'warn' });
    if (signedIn.outcome === 'dark' && !isLocalNetworkFailure(signedIn.detail))
      terminal.say({ text: onSilence(), style: 'dim' });
  } else if (signedIn.value !== account) {
    const whose = profile === undefined ? 'the credentials are' : `the profile ${shellWord(profile)} is`;
    throw new UsageError(
      `${whose} of account ${signedIn.value}, but the configuration is for ${account}: choose another --profile or --config`,
    );
  }
};

/** STS is silent in every Region, so the cause is more likely on this side. */
const onSilence = (): string => {
  const proxy = proxyIn(process.env)?.url.host;
  const way = proxy === undefined ? 'set HTTPS_PROXY if it needs a proxy' : `check the proxy ${proxy}`;
  return `If no Region answers, check this machine's network: ${way}, or raise --timeout.`;
};
