import { Socket } from 'node:net';

/**
 * Preloaded into gdf to replace DNS: connections to any other host go to the local port `FAKE_AWS_PORT`. gdf therefore
 * uses the real AWS host names, but no traffic leaves the machine, regardless of its proxy settings.
 */
const { connect } = Socket.prototype;

Socket.prototype.connect = function (this: Socket, ...args: unknown[]) {
  const options = Object(args.flat()[0]);
  if (options.host !== '127.0.0.1') Object.assign(options, { host: '127.0.0.1', port: process.env.FAKE_AWS_PORT });
  return Reflect.apply(connect, this, args);
};
