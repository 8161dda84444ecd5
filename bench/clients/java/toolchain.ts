import { globSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { root, run, type Toolchain } from '../toolchain.ts';

const programs = 'docs/clients/multi-db/java';
const listJars = 'org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath';
/** Several short-lived JVMs run concurrently. */
const smallJvm = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xmx128m'];

/** Maven stores each jar in `<artifact>/<version>/`. */
const getVersion = (artifact: string, jars: string): string =>
  new RegExp(`/${artifact}/([^/]+)/${artifact}-`).exec(jars)?.[1] ?? 'unknown';

/** Compiles this file together with the programs in the docs, against the versions in their pom.xml. */
export const javaProgram = (file: string): Toolchain => ({
  language: 'Java',
  needs: [
    ['javac', '--release', '25', '-version'],
    ['mvn', '-version'],
  ],
  build: async (folder) => {
    const [list, classes] = [path.join(folder, 'jars'), path.join(folder, 'classes')];
    await run(['mvn', '--batch-mode', '--quiet', '--file', programs, listJars, `-Dmdep.outputFile=${list}`]);
    const jars = readFileSync(list, 'utf8');
    const sources = globSync([`${programs}/src/**/*.java`, 'bench/clients/java/Bench.java', file], { cwd: root });
    rmSync(classes, { recursive: true, force: true });
    await run(['javac', '--release', '25', '-cp', jars, '-d', classes, ...sources]);
    const main = ['-cp', `${classes}${path.delimiter}${jars}`, path.basename(file, '.java')];
    return {
      versions: {
        lettuce: getVersion('lettuce-core', jars),
        jedis: getVersion('jedis', jars),
        spring: getVersion('spring-data-redis', jars),
      },
      command: (hostsFile) => ['java', ...smallJvm, `-Djdk.net.hosts.file=${hostsFile}`, ...main],
    };
  },
});

export const java: Toolchain = javaProgram('bench/clients/java/Writer.java');
