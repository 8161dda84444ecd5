import type { Access } from '../contract/config.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Credentials, Target } from '../contract/touch.ts';
import type { CallResult, MemberView } from '../ports.ts';

interface Login {
  readonly access: Access;
  readonly credentials: Credentials | undefined;
}

/** A cluster's endpoints, as ElastiCache reports them or as a parameter names them. */
type Endpoints = Pick<PublishedEndpoint, 'configuration' | 'primary' | 'port'>;

/** A parameter with the reason not to connect to its endpoint. Without a doubt, ElastiCache reported it. */
export type CheckedRecord = PublishedEndpoint & { readonly doubt: string | undefined };

/** A parameter that the caller built from ElastiCache's answer, or has compared with it. */
export const asReported = (record: PublishedEndpoint): CheckedRecord => ({ ...record, doubt: undefined });

/** Compares a parameter with what ElastiCache reports of the cluster that it names. */
export const checkedAgainst = (record: PublishedEndpoint, member: CallResult<MemberView>): CheckedRecord => {
  const named = `the parameter names ${addressOf(record)}`;
  if (member.outcome !== 'answered')
    return { ...record, doubt: `${named}, and ElastiCache in ${record.primaryRegion} could not confirm that` };
  if (addressOf(member.value) === addressOf(record)) return asReported(record);
  return { ...record, doubt: `${named}, which is not the cluster of ${record.primaryRegion}` };
};

/** The host and port that clients write to. Undefined while ElastiCache reports no endpoint. */
export const addressOf = ({ configuration, primary, port }: Endpoints): string | undefined => {
  const host = configuration ?? primary;
  return host && `${host.toLowerCase()}:${port}`;
};

/** How to connect to this Region's own cache. Undefined while ElastiCache reports no endpoint for it. */
export const localTarget = (member: MemberView, login: Login): Target | undefined => {
  const host = member.cluster ? member.configuration : member.primary;
  return host === undefined ? undefined : { host, port: member.port, cluster: member.cluster, ...withLogin(login) };
};

/** How to connect to the published primary, through the endpoint that its clients use. Undefined if it is in doubt. */
export const publishedTarget = (record: CheckedRecord, login: Login): Target | undefined => {
  const host = record.configuration ?? record.primary;
  if (host === undefined || record.doubt !== undefined) return undefined;
  return { host, port: record.port, cluster: record.configuration !== undefined, ...withLogin(login) };
};

/** TLS comes from the configuration: a parameter that says `tls: false` must not send the password in the clear. */
const withLogin = ({ access, credentials }: Login) => ({
  tls: access.tls,
  ...(access.ca && { ca: access.ca }),
  ...(credentials && { credentials }),
});
