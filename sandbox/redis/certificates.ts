import { execFileSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { isIP } from 'node:net';
import path from 'node:path';
import { setEnvironmentData } from 'node:worker_threads';
import { authorityKey } from '../lambda/worker/protocol.ts';
import { RedisServerUnusable } from './server.ts';

/** A certificate with its key and CA, as PEM text. */
export interface Certificate {
  readonly key: string;
  readonly cert: string;
  readonly ca: string;
  /** The CA as a file, for programs such as redis-cli. */
  readonly caFile: string;
}

/** A single CA for this process, standing in for Amazon's. The function threads trust it. */
let authority: { readonly key: string; readonly cert: string } | undefined;

/** All servers share one key, because RSA keys are slow to generate. */
let serverKey: string | undefined;

const buildOpensslConfig = (hosts: readonly string[]): string => `[req]
distinguished_name = name
[name]
[authority]
basicConstraints = critical, CA:TRUE
keyUsage = critical, keyCertSign
subjectKeyIdentifier = hash
[server]
extendedKeyUsage = serverAuth, clientAuth
authorityKeyIdentifier = keyid
subjectAltName = ${hosts.map((host) => `${isIP(host) ? 'IP' : 'DNS'}:${host}`).join(', ')}
`;

/**
 * Issues a certificate for these host names and addresses, and writes it to `folder` as cert.pem, key.pem and ca.pem.
 * Node cannot create certificates, so this requires openssl. Throws `RedisServerUnusable` if openssl is missing.
 */
export const issueCertificate = (hosts: readonly string[], folder: string): Certificate => {
  const read = (name: string): string => readFileSync(path.join(folder, name), 'utf8');
  const write = (name: string, text: string): void => writeFileSync(path.join(folder, name), text, { mode: 0o600 });
  const newKeyArgs = 'req -config openssl.cnf -newkey rsa:2048 -nodes';
  write('openssl.cnf', buildOpensslConfig(hosts));
  if (!authority) {
    runOpenssl(
      `${newKeyArgs} -x509 -sha256 -days 365 -extensions authority -subj /CN=sandbox -keyout ca.key -out ca.pem`,
      folder,
    );
    authority = { key: read('ca.key'), cert: read('ca.pem') };
    setEnvironmentData(authorityKey, authority.cert);
  }
  write('ca.key', authority.key);
  write('ca.pem', authority.cert);
  if (serverKey) write('key.pem', serverKey);
  const requestArgs = serverKey ? 'req -config openssl.cnf -new -key key.pem' : `${newKeyArgs} -keyout key.pem`;
  runOpenssl(`${requestArgs} -subj /CN=cache -out request.pem`, folder);
  serverKey = read('key.pem');
  const signingArgs = `-CA ca.pem -CAkey ca.key -set_serial ${randomInt(2 ** 47)} -sha256 -days 365`;
  runOpenssl(`x509 -req -in request.pem ${signingArgs} -extfile openssl.cnf -extensions server -out cert.pem`, folder);
  return { key: serverKey, cert: read('cert.pem'), ca: authority.cert, caFile: path.join(folder, 'ca.pem') };
};

const runOpenssl = (args: string, cwd: string): void => {
  try {
    execFileSync('openssl', args.split(' '), { cwd, stdio: 'pipe' });
  } catch (cause) {
    if (Object(cause).code !== 'ENOENT') throw cause;
    throw new RedisServerUnusable('a cache with TLS needs a certificate, but openssl is not on the PATH: install it', {
      cause,
    });
  }
};
