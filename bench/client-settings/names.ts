import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { AUTHORITATIVE_ANSWER, decode, encode } from 'dns-packet';

export const cacheName = 'cache.example';

/** Resolves `cacheName`, through a hosts file for the JVM and a name server for Go. */
export interface NameResolution {
  readonly hostsFile: string;
  readonly nameServer: string;
  readonly pointTo: (ip: string) => void;
  readonly close: () => void;
}

export const startNameResolution = async (folder: string, port: number): Promise<NameResolution> => {
  const hostsFile = path.join(folder, 'hosts');
  const socket = createSocket('udp4');
  let address = '127.0.0.1';
  socket.on('message', (query, from) => {
    const { id = 0, questions = [] } = decode(query);
    const answers = questions
      .filter(({ type, name }) => type === 'A' && name === cacheName)
      .map(({ name }) => ({ type: 'A' as const, name, data: address }));
    socket.send(
      encode({ type: 'response', id, flags: AUTHORITATIVE_ANSWER, questions, answers }),
      from.port,
      from.address,
    );
  });
  await once(socket.bind(port, '127.0.0.1'), 'listening');
  const pointTo = (ip: string): void => {
    address = ip;
    writeFileSync(`${hostsFile}.new`, `127.0.0.1 localhost\n${ip} ${cacheName}\n`);
    renameSync(`${hostsFile}.new`, hostsFile);
  };
  pointTo(address);
  return { hostsFile, nameServer: `127.0.0.1:${port}`, pointTo, close: () => socket.close() };
};
