import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { rootCertificates } from 'node:tls';
import type { Environment } from '../aws/services/ecs/model.ts';

/**
 * Writes trust stores to `folder` and returns the environment variables that make a program trust the sandbox's CA.
 * Most of these variables replace the default trust store, so the files also include the public CAs and any inherited
 * CAs.
 */
export const createTrustEnvironment = (
  authority: string,
  { folder, inherited: inheritedEnv }: TrustOptions,
): Environment => {
  const inheritedCertificates = [inheritedEnv.SSL_CERT_FILE, inheritedEnv.NODE_EXTRA_CA_CERTS].flatMap(
    readCertificates,
  );
  const certificates = [authority, ...inheritedCertificates, ...rootCertificates];
  const [pem, store] = [path.join(folder, 'authorities.pem'), path.join(folder, 'authorities.jks')];
  writeFileSync(pem, certificates.join('\n'));
  writeFileSync(store, buildKeyStore(certificates));
  const javaOptions = `-Djavax.net.ssl.trustStore="${store}" -Djavax.net.ssl.trustStorePassword=${storePassword}`;
  return {
    SSL_CERT_FILE: pem,
    NODE_EXTRA_CA_CERTS: pem,
    JAVA_TOOL_OPTIONS: [inheritedEnv.JAVA_TOOL_OPTIONS, javaOptions].filter(Boolean).join(' '),
  };
};

interface TrustOptions {
  readonly folder: string;
  readonly inherited: NodeJS.ProcessEnv;
}

const readCertificates = (file: string | undefined): readonly string[] =>
  (file &&
    existsSync(file) &&
    readFileSync(file, 'utf8').match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g)) ||
  [];

/** Java's default password. The store contains no secrets. */
const storePassword = 'changeit';

/**
 * Java cannot read PEM files, so this builds a JKS key store in the format of OpenJDK's
 * sun.security.provider.JavaKeyStore.
 */
const buildKeyStore = (certificates: readonly string[]): Buffer => {
  const [magic, version, trustedCertificate] = [0xfeedfeed, 2, 2];
  const createdAt = Buffer.alloc(8);
  const entries = certificates.flatMap((pem, index) => {
    const raw = Buffer.from(pem.replace(/-----[A-Z ]+-----/g, ''), 'base64');
    return [
      encodeInt(trustedCertificate),
      encodeText(`authority-${index}`),
      createdAt,
      encodeText('X.509'),
      encodeInt(raw.length),
      raw,
    ];
  });
  const body = Buffer.concat([encodeInt(magic), encodeInt(version), encodeInt(certificates.length), ...entries]);
  const password = Buffer.from(storePassword, 'utf16le').swap16();
  return Buffer.concat([body, createHash('sha1').update(password).update('Mighty Aphrodite').update(body).digest()]);
};

const encodeInt = (value: number, bytes = 4): Buffer => {
  const buffer = Buffer.alloc(bytes);
  buffer.writeUIntBE(value, 0, bytes);
  return buffer;
};

const encodeText = (ascii: string): Buffer => Buffer.concat([encodeInt(ascii.length, 2), Buffer.from(ascii)]);
