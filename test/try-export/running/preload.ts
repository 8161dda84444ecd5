/**
 * Loaded into each function's process before its bundle. A function can connect to the emulator's proxy, and to the
 * Redis servers that the proxy names. Every other connection is refused, and no DNS query leaves the process.
 */
import { subscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { type ClientRequest, request } from 'node:http';
import { syncBuiltinESMExports } from 'node:module';
import { json } from 'node:stream/consumers';
import type { QueryNetwork, Reply } from '../../../sandbox/lambda/worker/protocol.ts';
import { replaceDns } from '../../../sandbox/lambda/worker/replace-dns.ts';
import { classifyHost, connectionRefusedError, routeToCache } from '../../../sandbox/lambda/worker/route.ts';
import { replaceSockets } from '../../../sandbox/lambda/worker/sockets.ts';
import { callerHeader, networkPath } from './protocol.ts';

const { AWS_ENDPOINT_URL = '', AWS_REGION = '' } = process.env;
const proxy = { host: '127.0.0.1', port: Number(new URL(AWS_ENDPOINT_URL).port) };

const queryNetwork: QueryNetwork = async (query) => {
  const sent = request({ ...proxy, method: 'POST', path: networkPath }).end(JSON.stringify(query));
  const [response] = await once(sent, 'response');
  return (await json(response)) as Reply;
};

replaceSockets(async (target) => {
  if (target.host === proxy.host && target.port === proxy.port) return proxy;
  if (['cache', 'name'].includes(classifyHost(target.host).kind)) return routeToCache(queryNetwork, target);
  throw connectionRefusedError(target.host, target.port);
});
replaceDns(queryNetwork);
syncBuiltinESMExports();

subscribe('http.client.request.created', (message) => {
  const { request: created } = message as { request: ClientRequest };
  if (!created.headersSent) created.setHeader(callerHeader, AWS_REGION);
});
