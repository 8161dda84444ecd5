// A sample application for `gdf sandbox up --tls --run`. It increments a counter once a second, and reports when its
// writes start to succeed or fail. Like an unmodified application, it reads its hosts only at startup.
// The arguments are cache names: `sessions` uses SESSIONS_HOST and SESSIONS_PORT. The default is REDIS_HOST and REDIS_PORT.
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'node:tls';

/** All caches in the sandbox have the same password. */
const { REDIS_PASSWORD } = process.env;

/** Returns the server's reply, such as `:42` or `-READONLY …`. A failed Region never replies, so the call times out. */
const increment = (host, port) =>
  new Promise((resolve) => {
    const socket = connect({ host, port: Number(port), timeout: 2000 });
    const end = (reply) => {
      socket.destroy();
      resolve(reply);
    };
    socket.on('timeout', () => end('-no response')).on('close', () => end('-the connection was closed'));
    createInterface(socket)
      .on('error', (error) => end(`-${error.message}`))
      .on('line', (line) => line === '+OK' || end(line));
    socket.write(`${REDIS_PASSWORD ? `AUTH ${REDIS_PASSWORD}\r\n` : ''}INCR counter\r\n`);
  });

/** In cluster mode, another node may own the key. A secondary redirects forever, so only one redirection is followed. */
const write = async (host, port) => {
  const reply = await increment(host, port);
  const [, ownerHost, ownerPort] = /^-MOVED \d+ (.+):(\d+)$/.exec(reply) ?? [];
  return ownerHost ? increment(ownerHost, ownerPort) : reply;
};

const count = async (prefix, label) => {
  const [host, port] = [process.env[`${prefix}_HOST`], process.env[`${prefix}_PORT`]];
  if (!host || !port) {
    console.error(`${prefix}_HOST and ${prefix}_PORT are not set: list this service in the cache's ecsServices`);
    process.exit(1);
  }
  for (let couldWrite; ; await sleep(1000)) {
    const reply = await write(host, port);
    const canWrite = reply.startsWith(':');
    if (canWrite !== couldWrite)
      console.log(`${label}${canWrite ? 'writes, and the counter is' : 'cannot write:'} ${reply.slice(1)}`);
    couldWrite = canWrite;
  }
};

const names = process.argv.slice(2);
if (names.length === 0) await count('REDIS', '');
else await Promise.all(names.map((name) => count(name.toUpperCase().replaceAll('-', '_'), `${name}: `)));
