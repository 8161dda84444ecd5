import type { Socket } from 'node:net';

/**
 * Builds a serverless cache's response to `INFO`: three sections, with no keyspace or replication id. The fields come
 * from
 * https://github.com/symfony/symfony/blob/ec3e1b22236ac259ff7015ec848ae6d8bf85f1ad/src/Symfony/Component/Cache/Tests/Adapter/RedisTagAwareAdapterPolicyTest.php
 */
export const buildServerlessInfo = (host: string, section = 'default'): string => {
  const sections = {
    Server: ['redis_version:7.2', 'redis_mode:cluster', 'os:Amazon ElastiCache', 'arch_bits:64', 'run_id:0'],
    Replication: ['role:master', 'connected_slaves:1', `slave0:ip=${host},port=6380,state=online,offset=0,lag=0`],
    Cluster: ['cluster_enabled:1'],
  };
  return Object.entries(sections)
    .filter(([name]) => ['default', 'all', 'everything', name.toLowerCase()].includes(section.toLowerCase()))
    .map(([name, fields]) => [`# ${name}`, ...fields, ''].join('\r\n'))
    .join('\r\n');
};

/**
 * Makes a real server return that response by rewriting each `INFO` to an `ECHO`, which preserves its position in a
 * pipeline. A command that is split across two packets gets the server's real response.
 */
export const withServerlessInfo = (server: Socket, host: string): Socket => {
  const write = server.write.bind(server);
  const toEchoCommand = (_: string, section: string | undefined): string => {
    const response = buildServerlessInfo(host, section);
    return `*2\r\n$4\r\nECHO\r\n$${response.length}\r\n${response}\r\n`;
  };
  server.write = (chunk: Buffer): boolean =>
    write(chunk.toString('latin1').replace(infoCommand, toEchoCommand), 'latin1');
  return server;
};

const infoCommand = /\*(?:1\r\n\$4\r\ninfo|2\r\n\$4\r\ninfo\r\n\$\d+\r\n(\w+))\r\n/gi;
