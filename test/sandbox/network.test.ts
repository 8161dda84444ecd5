import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { afterEach, expect, test } from '@jest/globals';
import { realClock } from '../../sandbox/clock.ts';
import { History } from '../../sandbox/history.ts';
import { Network, route53Place } from '../../sandbox/network.ts';
import { createNetworkGate, type Relay, startRelay } from '../../sandbox/relay.ts';
import { eventually } from '../support/eventually.ts';
import { manualClock } from '../support/manual-clock.ts';

const world = () => new Network(['us-east-1', 'us-west-2', 'eu-west-1'], new History(realClock));

test('no traffic enters, leaves or flows within a blacked-out Region until it is healed', () => {
  const network = world();
  network.blackout('us-west-2');
  expect(network.reaches('us-east-1', 'us-west-2')).toBe(false);
  expect(network.reaches('us-west-2', 'us-east-1')).toBe(false);
  expect(network.reaches('us-west-2', 'us-west-2')).toBe(false);
  expect(network.reaches('outside', 'us-west-2')).toBe(false);
  expect(network.reaches('us-east-1', 'eu-west-1')).toBe(true);

  network.heal('us-west-2');
  expect(network.reaches('us-east-1', 'us-west-2')).toBe(true);
});

test('a cut breaks one link in both directions, and no other', () => {
  const network = world();
  network.cut('us-east-1', 'us-west-2');
  expect(network.reaches('us-east-1', 'us-west-2')).toBe(false);
  expect(network.reaches('us-west-2', 'us-east-1')).toBe(false);
  expect(network.reaches('eu-west-1', 'us-east-1')).toBe(true);
  expect(network.reaches('us-west-2', 'us-west-2')).toBe(true);

  network.mend('us-west-2', 'us-east-1');
  expect(network.reaches('us-east-1', 'us-west-2')).toBe(true);
});

test('the Route 53 control plane goes down with us-east-1 unless it is kept up', () => {
  const network = world();
  network.blackout('us-east-1');
  expect(network.reaches('us-west-2', route53Place)).toBe(false);

  network.setRoute53('up');
  expect(network.reaches('us-west-2', route53Place)).toBe(true);
  expect(network.reaches('us-east-1', route53Place)).toBe(false);

  network.heal('us-east-1');
  network.setRoute53('down');
  expect(network.reaches('us-west-2', route53Place)).toBe(false);
});

test('an impairment affects one direction, and only the specified traffic', () => {
  const network = world();
  const lift = network.impair([
    { from: 'us-east-1', to: 'us-west-2', traffic: ['replication'], state: 'cut' },
    { from: 'us-west-2', to: 'us-east-1', state: { latencyMs: 100, lossRate: 0.5 } },
    { from: 'us-west-2', to: 'us-east-1', traffic: ['cache'], state: { latencyMs: 50, lossRate: 0.5 } },
  ]);
  expect(network.way('us-east-1', 'us-west-2', 'replication')).toBe('cut');
  expect(network.way('us-east-1', 'us-west-2', 'cache')).toBe('open');
  expect(network.reaches('us-east-1', 'us-west-2')).toBe(true);
  expect(network.reaches('us-east-1', 'us-west-2', 'replication')).toBe(false);
  expect(network.way('us-west-2', 'us-east-1', 'api')).toEqual({ latencyMs: 100, lossRate: 0.5 });
  expect(network.way('us-west-2', 'us-east-1', 'cache')).toEqual({ latencyMs: 150, lossRate: 0.75 });

  lift();
  expect(network.way('us-east-1', 'us-west-2', 'replication')).toBe('open');
  expect(network.way('us-west-2', 'us-east-1', 'cache')).toBe('open');
});

const closing: (() => unknown)[] = [];

afterEach(async () => {
  for (const close of closing.splice(0).reverse()) await close();
});

/** A server that echoes each chunk in upper case and records what it received. */
const upperCaseEchoServer = async () => {
  const heard: string[] = [];
  const sockets = new Set<Socket>();
  const server: Server = createServer({ allowHalfOpen: true }, (socket) => {
    sockets.add(socket);
    socket.on('error', () => {});
    socket.on('data', (chunk) => {
      heard.push(chunk.toString());
      socket.write(chunk.toString().toUpperCase());
    });
    socket.on('end', () => socket.end('bye'));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  closing.push(() => {
    for (const socket of sockets) socket.destroy();
    return new Promise((resolve) => server.close(resolve));
  });
  const address = server.address();
  return { heard, sockets, port: address !== null && typeof address === 'object' ? address.port : 0 };
};

const opened = async () => {
  const network = new Network(['us-east-1', 'us-west-2'], new History(manualClock()));
  const server = await upperCaseEchoServer();
  const one: Relay = await startRelay({
    listen: { host: '127.0.0.1', port: 0 },
    target: () => ({ host: '127.0.0.1', port: server.port }),
    gate: createNetworkGate(network, 'outside', 'us-east-1'),
  });
  closing.push(one.close);
  const client = () => {
    const socket = connect({ ...one.address, allowHalfOpen: true });
    const received: string[] = [];
    socket.on('data', (chunk) => received.push(chunk.toString()));
    socket.on('error', () => {});
    closing.push(() => socket.destroy());
    return { socket, text: () => received.join('') };
  };
  return { network, server, one, client };
};

/** Long enough for many round trips over loopback. Data that has not arrived by then is being held back. */
const manyTurns = async (): Promise<void> => {
  for (let turn = 0; turn < 200; turn++) await new Promise((resolve) => setImmediate(resolve));
};

test('a blackout stalls an open connection without closing it, and delivers the buffered bytes afterwards', async () => {
  const { client, server, network } = await opened();
  const { socket, text } = client();
  socket.write('before ');
  await eventually(() => text() === 'BEFORE ');

  network.blackout('us-east-1');
  socket.write('during');
  for (const each of server.sockets) each.write('(from the server)');
  await manyTurns();
  expect(server.heard).toEqual(['before ']);
  expect(text()).toBe('BEFORE ');
  expect(socket.readyState).toBe('open');

  network.heal('us-east-1');
  await eventually(() => text() === 'BEFORE (from the server)DURING');
});
