import { Socket } from 'node:net';

/**
 * Loaded before gdf, in the place of DNS: a connection to any other host goes to the port `FAKE_AWS_PORT` of this
 * machine. So gdf uses AWS's real host names, and nothing leaves the machine, whatever it does with the proxy.
 */
const { connect } = Socket.prototype;

Socket.prototype.connect = function (this: Socket, ...args: unknown[]) {
  const options = Object(args.flat()[0]);
  if (options.host !== '127.0.0.1') Object.assign(options, { host: '127.0.0.1', port: process.env.FAKE_AWS_PORT });
  return Reflect.apply(connect, this, args);
};
