/**
 * Preloaded into a client program. Resolves a running sandbox's endpoints as a hosts file would, and resolves the
 * package's `endpoint()` to its source.
 */
import dns from 'node:dns';
import { registerHooks, syncBuiltinESMExports } from 'node:module';

const hosts = JSON.parse(process.env.SANDBOX_HOSTS ?? '{}');
const addressOf = (name) => name in hosts && { address: hosts[name], family: 4 };

const { lookup } = dns;
dns.lookup = (name, options, callback = options) => {
  const found = addressOf(name);
  if (!found) return lookup(name, options, callback);
  return Object(options).all ? callback(null, [found]) : callback(null, found.address, found.family);
};
const { lookup: promised } = dns.promises;
dns.promises.lookup = async (name, options) => {
  const found = addressOf(name);
  if (!found) return promised(name, options);
  return Object(options).all ? [found] : found;
};
syncBuiltinESMExports();

const source = new URL('../../client/endpoint.ts', import.meta.url).href;
registerHooks({
  resolve: (name, context, next) => next(name === 'global-datastore-failover/endpoint' ? source : name, context),
});
