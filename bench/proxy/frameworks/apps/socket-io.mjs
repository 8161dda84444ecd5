// Two servers that share the cache. One broadcasts, and a client of the other receives the broadcast.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createAdapter } from '@socket.io/redis-adapter';
import { createClient } from 'redis';
import { Server } from 'socket.io';
import { io } from 'socket.io-client';

const url = process.env.REDIS_URL;
// Channels are not scoped to a database, so the database number is used to keep the benchmark's applications apart.
const event = new URL(url).pathname;

const connect = () =>
  createClient({ url })
    .on('error', (error) => console.log(`failed: ${error.message}`))
    .connect();

const startServer = async () => {
  const adapter = createAdapter(await connect(), await connect());
  const http = createServer().listen(0, '127.0.0.1');
  await once(http, 'listening');
  return new Server(http, { adapter });
};

const sender = await startServer();
const receiver = await startServer();
io(`http://127.0.0.1:${receiver.httpServer.address().port}`).on(event, (value) => console.log(`acknowledged ${value}`));
// A counter would repeat its numbers after a restart.
setInterval(() => sender.emit(event, `write-${Date.now()}`), 200);
