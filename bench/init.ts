import { setTimeout } from 'node:timers/promises';
import { defineConfig } from '../functions/contract/define-config.ts';
import { countLines, initSevenCaches, listFirstIncidents, withUnchangedService } from '../test/cli/first-deployment.ts';
import { away, datastore, home, init as runInit, subnets } from '../test/cli/mock-account.ts';
import { service } from '../test/cli/mock-ecs.ts';
import { printTable } from './table.ts';

const [count, clusters, latencyMs] = [1000, 10, 40];
const host = 'master.sessions.abc123.use1.cache.amazonaws.com';
const password = 'an-invented-password';

export const init = async (): Promise<void> => {
  await measureSearch();
  await measureFirstDeployment();
};

const measureFirstDeployment = async (): Promise<void> => {
  const config = defineConfig((await initSevenCaches({ file: 'failover.config.json' })).config);
  const complete = await initSevenCaches();
  const results = {
    'lines printed': countLines(complete),
    'the same with missing values and security group rules': countLines(await initSevenCaches({ hasBlockers: true })),
    'lines in the file': String(complete.written).split('\n').length - 1,
    'incidents in the first two hours': (await listFirstIncidents(config)).length,
    'the same if an unchanged service is listed': (await listFirstIncidents(withUnchangedService(config))).length,
  };
  printTable(
    'gdf init with seven caches, whose ECS services have hard-coded hosts',
    Object.entries(results).map(([what, count]) => ({ what, count })),
    ['The terminal has 100 columns. The configuration is deployed in the simulation, with a pager.'],
  );
};

/** Measures how long `gdf init` takes to search a large account, in real time. Every tenth service uses the cache. */
const measureSearch = async (): Promise<void> => {
  const services = Array.from({ length: count }, (_, at) =>
    service(
      `web-${at}`,
      at % 10 === 0 ? { REDIS_URL: `redis://:${password}@${host}:6379/2` } : { PASSWORD: password },
      {
        cluster: `team-${Math.floor((at * clusters) / count)}`,
      },
    ),
  );
  const endpoint = { NodeGroups: { NodeGroup: { PrimaryEndpoint: { Address: host } } } };
  let definitionReads = 0;
  const startedAt = performance.now();
  const { out, err, written } = await runInit(
    {
      regions: {
        [home]: [...datastore('sessions', endpoint), subnets('caches')],
        [away]: [...datastore('sessions'), subnets('caches')],
      },
      services: { [home]: services },
      intercept: ({ action }) => {
        if (action === 'DescribeTaskDefinition') definitionReads++;
        return setTimeout(latencyMs, undefined);
      },
    },
    [],
    'failover.config.ts',
  );
  const row = {
    'use the cache': count / 10,
    found: written?.match(/service: 'web-/g)?.length ?? 0,
    seconds: Math.round((performance.now() - startedAt) / 1000),
    'task definition reads': definitionReads,
    'progress lines': err.match(/^ {2}us-east-1: /gm)?.length ?? 0,
    'passwords shown': `${out}${err}${written}`.split(password).length - 1,
  };
  printTable(
    `gdf init with ${count} ECS services in ${clusters} clusters, each with its own task definition`,
    [row],
    [`A mock on loopback responds after ${latencyMs} ms and throttles at the documented ECS limits.`],
  );
};
