import { cpSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { nodeWriter } from '../../test/clients/multi-db/writer.ts';
import { selectRows } from '../choose-rows.ts';
import { java } from './java/toolchain.ts';
import { type BuiltToolchain, buildWith, root, run, type Toolchain } from './toolchain.ts';

const programs = path.join(root, 'docs/clients/multi-db');

const node: Toolchain = {
  language: 'Node',
  needs: [],
  build: async () => {
    const { version } = JSON.parse(readFileSync(path.join(root, 'node_modules/redis/package.json'), 'utf8'));
    return { versions: { 'node-redis': version }, command: () => nodeWriter };
  },
};

const python: Toolchain = {
  language: 'Python',
  needs: [['python3', '-c', 'import ensurepip, sys; assert sys.version_info >= (3, 10)']],
  build: async (folder) => {
    const interpreter = path.join(folder, 'bin/python');
    await run(['python3', '-m', 'venv', folder]);
    await run([interpreter, '-m', 'pip', 'install', '--requirement', path.join(programs, 'requirements.txt')]);
    const version = await run([interpreter, '-c', 'import redis; print(redis.__version__)']);
    // -B keeps __pycache__ out of docs/, which is part of the package.
    return { versions: { 'redis-py': version.trim() }, command: () => [interpreter, '-B', 'bench/clients/writer.py'] };
  },
};

const go: Toolchain = {
  language: 'Go',
  needs: [['go', 'version']],
  build: async (cwd) => {
    cpSync(path.join(programs, 'go'), cwd, { recursive: true });
    cpSync(path.join(import.meta.dirname, 'writer.go'), path.join(cwd, 'cmd/writer.go'));
    await run(['go', 'build', '-buildvcs=false', '-o', 'writer', './cmd'], { cwd });
    const version = await run(['go', 'list', '-m', '-f', '{{.Version}}', 'github.com/redis/go-redis/v9'], { cwd });
    return { versions: { 'go-redis': version.trim().slice(1) }, command: () => [path.join(cwd, 'writer')] };
  },
};

const toolchains = { 'redis-py': python, lettuce: java, jedis: java, spring: java, 'go-redis': go, 'node-redis': node };

/** One way to use a library: the program in the docs, or the library's multi-database client with default settings. */
export interface Client {
  readonly library: string;
  readonly version: string;
  readonly kind: 'program' | 'defaults';
  /** The command that starts a writer. */
  readonly command: (hostsFile: string) => readonly string[];
}

const listClients = (library: string, { versions, command }: BuiltToolchain): readonly Client[] =>
  // Spring Data Redis does not have its own multi-database client. It uses the Jedis program.
  (library === 'spring' ? (['program'] as const) : (['program', 'defaults'] as const)).map((kind) => ({
    library,
    kind,
    version: versions[library] ?? 'unknown',
    command: (hostsFile) => [...command(hostsFile), library, kind],
  }));

/** Builds the clients for the libraries that `--rows` selects. `missing` has a message for each skipped language. */
export const buildClients = async (
  rows?: readonly string[],
): Promise<{ readonly clients: readonly Client[]; readonly missing: readonly string[] }> => {
  const clients: Client[] = [];
  const missing: string[] = [];
  for (const [toolchain, libraries] of Map.groupBy(selectRows(toolchains, rows), ([, toolchain]) => toolchain)) {
    const built = await buildWith(toolchain);
    if ('missing' in built) missing.push(built.missing);
    else clients.push(...libraries.flatMap(([library]) => listClients(library, built)));
  }
  return { clients, missing };
};
