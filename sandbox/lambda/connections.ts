import { parseJson } from '../../functions/contract/parse-json.ts';

/** Where a function that talks to Redis is told to connect. The history keeps this, and never the login. */
export interface Connection {
  readonly cache: string;
  readonly host: string;
  readonly tls: boolean;
}

/** The connections that a payload of `TouchCache` or `FenceCache` asks for. None for any other payload. */
export const connectionsIn = (payload: string): Connection[] => {
  if (!payload.includes('"host"')) return [];
  const { datastore, target, local, remote } = Object(parseJson(payload));
  return [target, local?.target, remote?.target]
    .filter((each) => typeof each?.host === 'string')
    .map(({ host, tls }) => ({ cache: String(datastore), host, tls: tls === true }));
};
