import { GetParametersCommand, SSMClient } from '@aws-sdk/client-ssm';

/** Every member Region: the one that is lost does not answer, and one that has just returned may still name itself. */
const regions = ['us-east-1', 'us-west-2'];
const name = '/failover/sessions/endpoint';
// People can write the parameter, so it must not decide which host gets the login.
const hosts = (process.env.CACHE_HOSTS ?? '.cache.amazonaws.com').split(',');
const isOurs = (host) => hosts.some((each) => (each.startsWith('.') ? host.endsWith(each) : host === each));

const limits = { connectionTimeout: 1000, requestTimeout: 1000, socketTimeout: 1000 };
const requestHandler = { ...limits, throwOnRequestTimeout: true };
const stores = regions.map((region) => new SSMClient({ region, maxAttempts: 1, requestHandler }));

/** An epoch is a pair: the counter decides, then the name of the Region. */
const isNewer = ({ epoch: a }, { epoch: b }) =>
  a.counter > b.counter || (a.counter === b.counter && a.region > b.region);

/** Text that is no endpoint, such as somebody's mistake by hand, must not hide what the other Regions publish. */
const endpointIn = ({ Value }) => {
  try {
    const endpoint = JSON.parse(Value);
    return endpoint.epoch && isOurs(endpoint.primary) ? [endpoint] : [];
  } catch {
    return [];
  }
};

/**
 * The newest endpoint that any Region publishes, or the one that is known already. One that somebody mistyped is
 * repaired under the same epoch. That counts only if the known endpoint fails.
 */
export const newestEndpoint = async (known, hasFailed) => {
  const answers = await Promise.allSettled(
    stores.map((store) => store.send(new GetParametersCommand({ Names: [name] }))),
  );
  const endpoints = answers.flatMap(({ value }) => value?.Parameters ?? []).flatMap(endpointIn);
  const newest = endpoints.reduce((high, endpoint) => (!high || isNewer(endpoint, high) ? endpoint : high), undefined);
  if (!newest || !known) return newest ?? known;
  return isNewer(newest, known) || (hasFailed && !isNewer(known, newest)) ? newest : known;
};
