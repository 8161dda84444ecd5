import { SecretsManager } from '@aws-sdk/client-secrets-manager';
import type { Config } from '../../../functions/contract/config.ts';
import { listConfiguredSecrets } from '../../../sandbox/world/credentials.ts';
import type { Account } from './account.ts';
import { domain } from './zone.ts';

export const [home, away] = ['us-east-1', 'us-west-2'];

const secretIn = (region: string): string => `arn:aws:secretsmanager:${region}:111122223333:secret:cache-AbCdEf`;

/** TLS and a password. `deploy` fills in the secrets' ARNs. */
export const access = { tls: true, auth: { secret: { [home]: secretIn(home), [away]: secretIn(away) } } };

/** The VPC in which our ElastiCache has every subnet group. */
const vpc = 'vpc-00000000000000001';

/** `deploy` fills in the security groups' IDs. The emulator does not filter any traffic. */
export const network = {
  [home]: { vpc, subnets: ['subnet-0a0a0a01'], securityGroups: ['sg-0a0a0a0a'], reachesOthers: true },
  [away]: { vpc, subnets: ['subnet-0b0b0b01'], securityGroups: ['sg-0b0b0b0b'], reachesOthers: true },
};

/** The DNS settings for a scenario's configuration. `deploy` fills in the zone's ID. */
export const dnsFor = (name: string) => ({ zone: 'Z0PLACEHOLDER', record: `${name}.${domain}`, ttl: 5 });

/** Creates the zone, secrets and security groups that a user already has, and runs `gdf deploy` with its checks. */
export const deploy = async (account: Account): Promise<void> => {
  const { config, name, aws, zone, configure, gdf } = account;
  let text = JSON.stringify(config).replaceAll(dnsFor(name).zone, await zone.create());
  for (const { region, arn, value } of listConfiguredSecrets(config)) {
    const { ARN } = await new SecretsManager(aws(region)).createSecret({ Name: name, SecretString: value });
    text = text.replaceAll(arn, `${ARN}`);
  }
  for (const [region, { securityGroups }] of Object.entries(network))
    text = text.replaceAll(`${securityGroups[0]}`, await createSecurityGroup(account, region));
  configure(JSON.parse(text) as Config);
  await gdf('deploy --yes');
};

/** The group's members can reach each other. */
const createSecurityGroup = async ({ name, cli }: Account, region: string): Promise<string> => {
  const create = `ec2 create-security-group --group-name ${name} --description ${name} --vpc-id ${vpc}`;
  const { GroupId: id } = JSON.parse(await cli(region, create));
  await cli(region, `ec2 authorize-security-group-ingress --group-id ${id} --protocol all --source-group ${id}`);
  return id;
};
