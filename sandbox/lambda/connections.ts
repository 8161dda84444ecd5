import { parseJson } from '../../functions/contract/parse-json.ts';

/** A Redis connection that a function's payload specifies. The history stores this, but never the credentials. */
export interface Connection {
  readonly cache: string;
  readonly host: string;
  readonly tls: boolean;
}

/** Lists the connections in a `TouchCache` or `FenceCache` payload. Empty for any other payload. */
export const parsePayloadConnections = (payload: string): Connection[] => {
  if (!payload.includes('"host"')) return [];
  const { datastore, target, local, remote } = Object(parseJson(payload));
  return [target, local?.target, remote?.target]
    .filter((candidate) => typeof candidate?.host === 'string')
    .map(({ host, tls }) => ({ cache: String(datastore), host, tls: tls === true }));
};

/**
 * Infers how `FenceCache` changed a cache's pause from its request and response, because real servers do not report
 * commands.
 */
export const inferPause = (payload: string, response: string): { readonly pause?: unknown } => {
  if (!payload.includes('"act"')) return {};
  const { datastore, act: action, until } = Object(parseJson(payload));
  const [node] = Object(parseJson(response)).nodes ?? [];
  if (node && action !== 'inspect')
    return { pause: { datastore, role: 'master', until: action === 'pause' && node.primary ? until : 0 } };
  const { role, marked: isMarked } = Object(Object(parseJson(response)).shards?.[0]);
  if (role === undefined || action === 'try' || action === 'find') return {};
  const isPaused = isMarked && (action === 'hold' ? role === 'slave' : role === 'master' && action !== 'release');
  return { pause: { datastore, role, until: isPaused ? until : 0 } };
};
