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
export type CheckedParameter = PublishedEndpoint & { readonly doubt: string | undefined };

/** A parameter that the caller built from ElastiCache's answer, or has compared with it. */
export const asReported = (parameter: PublishedEndpoint): CheckedParameter => ({ ...parameter, doubt: undefined });

/** Compares a parameter with what ElastiCache reports of the cluster that it names. */
export const checkedAgainst = (parameter: PublishedEndpoint, member: CallResult<MemberView>): CheckedParameter => {
  const named = `the parameter names ${addressOf(parameter)}`;
  if (member.outcome !== 'answered')
    return { ...parameter, doubt: `${named}, and ElastiCache in ${parameter.primaryRegion} could not confirm that` };
  if (addressOf(member.value) === addressOf(parameter)) return asReported(parameter);
  return { ...parameter, doubt: `${named}, which is not the cluster of ${parameter.primaryRegion}` };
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
export const publishedTarget = (parameter: CheckedParameter, login: Login): Target | undefined => {
  const host = parameter.configuration ?? parameter.primary;
  if (host === undefined || parameter.doubt !== undefined) return undefined;
  return { host, port: parameter.port, cluster: parameter.configuration !== undefined, ...withLogin(login) };
};

/** TLS comes from the configuration: a parameter that says `tls: false` must not send the password in the clear. */
const withLogin = ({ access, credentials }: Login) => ({
  tls: access.tls,
  ...(access.ca && { ca: access.ca }),
  ...(credentials && { credentials }),
});
