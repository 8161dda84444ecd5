import { cpSync, readdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { root, run, type Toolchain } from '../../clients/toolchain.ts';

/** The folder that contains the applications' source code. */
export const apps = path.join(import.meta.dirname, 'apps');

const pinned = (versions: Readonly<Record<string, string>>, separator: string): readonly string[] =>
  Object.entries(versions).map((pair) => pair.join(separator));

export const node: Toolchain = {
  language: 'Node',
  needs: [['npm', '--version']],
  build: async (folder) => {
    const versions = {
      bullmq: '6.9.0',
      ioredis: '6.2.0',
      redis: '6.4.0',
      'socket.io': '4.8.4',
      'socket.io-client': '4.8.4',
      '@socket.io/redis-adapter': '8.3.0',
    };
    await run(['npm', 'install', '--prefix', folder, '--ignore-scripts', '--no-audit', ...pinned(versions, '@')]);
    // Node resolves libraries relative to the program.
    for (const program of ['bullmq.mjs', 'socket-io.mjs']) cpSync(path.join(apps, program), path.join(folder, program));
    return { versions, command: () => ['env', `--chdir=${folder}`, process.execPath] };
  },
};

export const python: Toolchain = {
  language: 'Python',
  needs: [['python3', '-c', 'import ensurepip, sys; assert sys.version_info >= (3, 10)']],
  build: async (folder) => {
    const versions = { celery: '5.7.0', django: '5.2.20', redis: '8.2.1', rq: '3.1.0' };
    const interpreter = path.join(folder, 'bin/python');
    await run(['python3', '-m', 'venv', folder]);
    await run([interpreter, '-m', 'pip', 'install', 'celery[redis]', ...pinned(versions, '==')]);
    // -B keeps __pycache__ out of the sources. -u disables output buffering.
    return { versions, command: () => ['env', `PYTHONPATH=${apps}`, interpreter, '-B', '-u'] };
  },
};

/** Uses the same version as the Go program in the manual. */
export const go: Toolchain = {
  language: 'Go',
  needs: [['go', 'version']],
  build: async (cwd) => {
    for (const file of ['go.mod', 'go.sum'])
      cpSync(path.join(root, 'docs/clients/multi-db/go', file), path.join(cwd, file));
    cpSync(path.join(apps, 'go-redis.go'), path.join(cwd, 'main.go'));
    await run(['go', 'build', '-buildvcs=false', '-o', 'app', '.'], { cwd });
    const version = await run(['go', 'list', '-m', '-f', '{{.Version}}', 'github.com/redis/go-redis/v9'], { cwd });
    return { versions: { 'go-redis': version.trim().slice(1) }, command: () => [path.join(cwd, 'app')] };
  },
};

/** Each Sidekiq version needs a matching Ruby, so the version installed on the machine is used. */
export const ruby: Toolchain = {
  language: 'Ruby',
  needs: [['sidekiq', '--version']],
  build: async () => ({
    versions: { sidekiq: await run(['ruby', '-r', 'sidekiq', '-e', 'print Sidekiq::VERSION']) },
    command: () => ['ruby'],
  }),
};

/** Java only reads CAs from its own trust store. This command creates one in the working directory. */
export const makeTrustStore = 'keytool -importcert -noprompt -file ca.pem -keystore trust -storepass public'.split(' ');
const useTrustStore = ['-Djavax.net.ssl.trustStore=trust', '-Djavax.net.ssl.trustStorePassword=public'];
/** All applications share the machine. */
const smallJvm = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-XX:-UsePerfData', '-Xmx128m'];
const copyJars = 'org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies';

export const java: Toolchain = {
  language: 'Java',
  needs: [
    ['javac', '--release', '25', '-version'],
    ['mvn', '-version'],
  ],
  build: async (cwd) => {
    const jars = path.join(cwd, 'jars');
    rmSync(jars, { recursive: true, force: true });
    cpSync(path.join(apps, 'pom.xml'), path.join(cwd, 'pom.xml'));
    await run(['mvn', '--batch-mode', '--quiet', copyJars, `-DoutputDirectory=${jars}`], { cwd });
    const classPath = ['-cp', `${cwd}:${jars}/*`];
    await run(['javac', '--release', '25', '-proc:none', ...classPath, '-d', cwd, path.join(apps, 'SpringApp.java')]);
    const spring = /spring-boot-([\d.]+)\.jar/.exec(readdirSync(jars).join(' '))?.[1] ?? 'unknown';
    return { versions: { spring }, command: () => ['java', ...smallJvm, ...useTrustStore, ...classPath] };
  },
};

/** phpredis is a compiled extension, so the version installed on the machine is used. */
export const php: Toolchain = {
  language: 'PHP',
  needs: [['php', '--ri', 'redis']],
  build: async () => ({
    versions: { phpredis: await run(['php', '-r', 'echo phpversion("redis");']) },
    command: () => ['php'],
  }),
};
