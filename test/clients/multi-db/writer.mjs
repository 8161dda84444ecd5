/** `writer.mjs node-redis <program|defaults>`: the Node writer that writer.ts describes. */
import { setTimeout as wait } from 'node:timers/promises';
import { createMultiDbClient } from 'redis';
import { connect } from '../../../docs/clients/multi-db/node-redis.mjs';

const connectWithDefaults = (members, login) => {
  const timeouts = { socket: { connectTimeout: 1000 }, commandOptions: { timeout: 1000, rejectInFlight: true } };
  const databases = Object.values(members).map((address, index) => ({
    weight: index === 0 ? 1 : 0.5,
    options: { url: `rediss://${address}`, ...login, ...structuredClone(timeouts) },
  }));
  return createMultiDbClient({ databases }).client.connect();
};

const { CACHE_MEMBERS, CACHE_USER: username, CACHE_PASSWORD: password, WRITER_NAME } = process.env;
const members = Object.fromEntries(CACHE_MEMBERS.split(',').map((member) => member.split('=')));
const open = process.argv[3] === 'program' ? connect : connectWithDefaults;
process.stdin.on('end', () => process.exit()).resume();

let client;
for (let number = 1; ; number += 1) {
  const result = { key: `${WRITER_NAME}:${number}`, sentAt: Date.now() };
  try {
    client ??= await open(members, { username, password });
    result.sentAt = Date.now();
    await client.incr(result.key);
  } catch (error) {
    result.error = String(error);
  }
  console.log(JSON.stringify({ ...result, at: Date.now() }));
  await wait(100);
}
