import path from 'node:path';
import { selectRows } from '../../choose-rows.ts';
import { buildWith, type Toolchain } from '../../clients/toolchain.ts';
import { apps, go, java, makeTrustStore, node, php, python, ruby } from './toolchains.ts';

/** An installed application. It is plain JSON, because another process runs it. */
export interface Framework {
  readonly name: string;
  readonly version: string;
  /** A cache stores its writes, and a queue runs them as jobs. A broadcast counts when it arrives and is not stored. */
  readonly kind: 'cache' | 'queue' | 'broadcast';
  /** Runs once, in the folder that contains ca.pem. */
  readonly setUp?: readonly string[];
  /** One command per process. */
  readonly commands: readonly (readonly string[])[];
}

interface Recipe extends Pick<Framework, 'kind' | 'setUp'> {
  readonly toolchain: Toolchain;
  /** The package whose version the table shows. @default the row's name */
  readonly library?: string;
  /** The arguments to append to the toolchain's command, for each process. */
  readonly processes: readonly (readonly string[])[];
}

const sidekiqApp = path.join(apps, 'sidekiq_app.rb');

const recipes: Readonly<Record<string, Recipe>> = {
  bullmq: { toolchain: node, kind: 'queue', processes: [['bullmq.mjs']] },
  celery: {
    toolchain: python,
    kind: 'queue',
    processes: [
      ['-m', 'celery_app'],
      ['-m', 'celery', '--app', 'celery_app', 'worker'],
    ],
  },
  rq: {
    toolchain: python,
    kind: 'queue',
    processes: [
      ['-m', 'rq_app'],
      ['-m', 'rq.cli', 'worker'],
    ],
  },
  sidekiq: { toolchain: ruby, kind: 'queue', processes: [[sidekiqApp], ['-S', 'sidekiq', '--require', sidekiqApp]] },
  django: { toolchain: python, kind: 'cache', processes: [['-m', 'django_app']] },
  spring: { toolchain: java, kind: 'cache', setUp: makeTrustStore, processes: [['bench.SpringApp']] },
  phpredis: { toolchain: php, kind: 'cache', processes: [[path.join(apps, 'phpredis.php')]] },
  'go-redis': { toolchain: go, kind: 'cache', processes: [[]] },
  'socket.io': { toolchain: node, kind: 'broadcast', processes: [['socket-io.mjs']] },
  'socket.io-warn': {
    toolchain: node,
    library: 'socket.io',
    kind: 'broadcast',
    processes: [['--unhandled-rejections=warn', 'socket-io.mjs']],
  },
};

/** The names that `--rows` accepts. */
export const frameworkNames: readonly string[] = Object.keys(recipes);

/** Installs the frameworks that `--rows` selects. Prints a message for each skipped language. */
export const installFrameworks = async (rows?: readonly string[]): Promise<readonly Framework[]> => {
  const installed: Framework[] = [];
  for (const [toolchain, wanted] of Map.groupBy(selectRows(recipes, rows), ([, recipe]) => recipe.toolchain)) {
    const built = await buildWith(toolchain, `frameworks/${toolchain.language}`);
    if ('missing' in built) {
      console.log(`\n${built.missing}`);
      continue;
    }
    for (const [name, { kind, setUp, processes, library = name }] of wanted) {
      const commands = processes.map((args) => [...built.command('/etc/hosts'), ...args]);
      installed.push({ name, version: built.versions[library] ?? 'unknown', kind, setUp, commands });
    }
  }
  return installed;
};
