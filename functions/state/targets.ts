import type { Access } from '../contract/config.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Credentials, Target } from '../contract/touch.ts';
import type { CallResult, MemberView } from '../views.ts';

interface ConnectionAuth {
  readonly access: Access;
  readonly credentials: Credentials | undefined;
}

/** A cluster's endpoints, as reported by ElastiCache or specified in a parameter. */
type Endpoints = Pick<PublishedEndpoint, 'configuration' | 'primary' | 'port'>;

/**
 * A parameter with the result of verifying it. `doubt` is the reason not to connect to its endpoint, and is undefined
 * if ElastiCache reported that endpoint.
 */
export type CheckedParameter = PublishedEndpoint & { readonly doubt: string | undefined };

/**
 * Marks a parameter as verified, because the caller built it from ElastiCache's response or compared it with that
 * response.
 */
export const markVerified = (parameter: PublishedEndpoint): CheckedParameter => ({ ...parameter, doubt: undefined });

/** Compares a parameter with what ElastiCache reports for the cluster that it points to. */
export const verifyParameter = (parameter: PublishedEndpoint, member: CallResult<MemberView>): CheckedParameter => {
  const prefix = `the parameter points to ${getWriteAddress(parameter)}`;
  if (member.outcome !== 'answered')
    return { ...parameter, doubt: `${prefix}, but ElastiCache in ${parameter.primaryRegion} could not confirm that` };
  if (hasWriteAddress(member.value, getWriteAddress(parameter))) return markVerified(parameter);
  return { ...parameter, doubt: `${prefix}, which is not the cluster in ${parameter.primaryRegion}` };
};

/** Returns the host and port that clients write to. Undefined while ElastiCache does not report an endpoint. */
export const getWriteAddress = ({ configuration, primary, port }: Endpoints): string | undefined => {
  const host = configuration ?? primary;
  return host && `${host.toLowerCase()}:${port}`;
};

/** Whether a cluster accepts writes at an address. In compatible mode, it has two. */
export const hasWriteAddress = ({ configuration, primary, port }: Endpoints, address: string | undefined): boolean =>
  address !== undefined &&
  [
    { configuration, port },
    { primary, port },
  ]
    .map(getWriteAddress)
    .includes(address);

/** Builds the connection target for the local cache. Undefined while ElastiCache does not report an endpoint for it. */
export const buildLocalTarget = (member: MemberView, auth: ConnectionAuth): Target | undefined => {
  const host = member.cluster ? member.configuration : member.primary;
  return host === undefined ? undefined : { host, port: member.port, cluster: member.cluster, ...getAuthOptions(auth) };
};

/**
 * Builds the connection target for the published primary, using the same endpoint as its clients. Undefined if the
 * parameter is unverified.
 */
export const buildPublishedTarget = (parameter: CheckedParameter, auth: ConnectionAuth): Target | undefined => {
  const host = parameter.configuration ?? parameter.primary;
  if (host === undefined || parameter.doubt !== undefined) return undefined;
  return { host, port: parameter.port, cluster: parameter.configuration !== undefined, ...getAuthOptions(auth) };
};

/**
 * The TLS setting comes from the configuration, so that a parameter with `tls: false` cannot cause the password to be
 * sent in clear text.
 */
const getAuthOptions = ({ access, credentials }: ConnectionAuth) => ({
  tls: access.tls,
  ...(access.ca && { ca: access.ca }),
  ...(credentials && { credentials }),
});
