import path from 'node:path';
import { javaProgram } from '../clients/java/toolchain.ts';
import { root, run, type Toolchain } from '../clients/toolchain.ts';

const localPath = (file: string): string => path.join(import.meta.dirname, file);

export const java: Toolchain = javaProgram('bench/client-settings/Settings.java');

export const go: Toolchain = {
  language: 'Go',
  needs: [['go', 'version']],
  build: async (folder) => {
    // The Go module in the docs pins the version.
    const cwd = path.join(root, 'docs/clients/multi-db/go');
    const program = path.join(folder, 'settings');
    await run(['go', 'build', '-o', program, localPath('settings.go')], { cwd });
    const version = await run(['go', 'list', '-m', '-f', '{{.Version}}', 'github.com/redis/go-redis/v9'], { cwd });
    return { versions: { 'go-redis': version.trim().slice(1) }, command: () => [program] };
  },
};

export const python: Toolchain = {
  language: 'Python',
  needs: [['python3', '-c', 'import ensurepip, sys; assert sys.version_info >= (3, 10)']],
  build: async (folder) => {
    const interpreter = path.join(folder, 'bin/python');
    await run(['python3', '-m', 'venv', folder]);
    await run([interpreter, '-m', 'pip', 'install', '--requirement', 'docs/clients/multi-db/requirements.txt']);
    const version = await run([interpreter, '-c', 'import redis; print(redis.__version__)']);
    return { versions: { 'redis-py': version.trim() }, command: () => [interpreter, localPath('settings.py')] };
  },
};
