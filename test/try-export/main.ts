import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fromNothing, startNewUser } from '../first-deployment/story.ts';
import { startOwner } from './caches/owner.ts';
import { ownedCaches } from './caches/story.ts';
import { removeTarball, startDeployer } from './deploy/deployer.ts';
import { withGdfDeploy } from './deploy/story.ts';
import { emulateAws, type Place } from './emulated-aws.ts';
import { withVariables } from './module/story.ts';
import { throughPipeline } from './pipeline.ts';
import { outAgain } from './removal.ts';
import { startAccount } from './running/account.ts';
import { backUpAndRestore, oneCache } from './running/backups.ts';
import { oneDatastore, threeUses } from './running/failover.ts';
import { type Story, stories } from './stories.ts';
import { type User, userOf } from './user.ts';

// script/try-export installs the tools and checks the arguments.
const [tools = '', only] = process.argv.slice(2);

type Start<Who> = (place: Place) => Promise<{ user: Who; stop: () => Promise<void> }>;

const startUser: Start<User> = async (place) => {
  const account = await emulateAws(place);
  return { user: userOf(account, place), stop: account.stop };
};

/** Runs a scenario in its own account, stopping at the first failed step. */
const runScenario = async <Who>(
  name: string,
  { story, start }: { story: Story<Who>; start: Start<Who> },
): Promise<void> => {
  if (name !== (only ?? name)) return;
  const folder = mkdtempSync(path.join(tmpdir(), 'gdf-try-export-'));
  const { user, stop } = await start({ tools, folder });
  for (const [what, step] of Object.entries(story)) {
    try {
      await step(user);
      console.log(`ok      ${name}: ${what}`);
    } catch (error) {
      console.log(`FAILED  ${name}: ${what}\n${Object(error).message}`);
      process.exitCode = 1;
      break;
    }
  }
  await stop();
  rmSync(folder, { recursive: true });
};

// Health checks can time out beside other scenarios, so one with running functions runs only if it is named.
if (only === 'failover' || only === 'backups') {
  console.log('AWS is emulated on loopback, with IAM enforced. ElastiCache is simulated, with real Redis servers.');
  await runScenario('failover', { story: threeUses, start: startAccount(oneDatastore) });
  await runScenario('backups', { story: backUpAndRestore, start: startAccount(oneCache) });
} else {
  console.log('AWS is emulated on loopback, and no function runs there.');
  await Promise.all([
    ...Object.entries(stories).map(([name, story]) => runScenario(name, { story, start: startUser })),
    runScenario('deploy', { story: withGdfDeploy, start: startDeployer }),
    runScenario('bootstrap', { story: fromNothing, start: startNewUser }),
    runScenario('module', { story: withVariables, start: startDeployer }),
    runScenario('pipeline', { story: throughPipeline, start: startNewUser }),
    runScenario('removal', { story: outAgain, start: startNewUser }),
    runScenario('caches', { story: ownedCaches, start: startOwner }),
  ]);
}
await removeTarball();
