import { type Deployment, prefixOf } from './deployment.ts';

/** The commands of gdf. They tell `gdf status` from a sentence about gdf. */
export const gdfVerbs: readonly string[] =
  'status ready plan failover switchover evacuate game-day trial restore backup backups approve acknowledge pause resume history report init validate export proxy drill sandbox'.split(
    ' ',
  );

const beforeVerb = new RegExp(`(?<=(?<![\\w/.-])gdf )(?=(?:${gdfVerbs.join('|')})\\b)`, 'g');

/** The forms in which advice names what each deployment has for itself. Each matches the place of the prefix. */
const beforeName = new RegExp(
  [
    /(?<=(?:state machine|execution of|dry run of) ")(?=(?:failover|failover-approval|game-day|backup|restore)")/,
    /(?<=--name \/)(?=failover\/[a-z0-9-]+\/(?:switch|acknowledged)\b)/,
    /(?<=cdk deploy "|the stack )(?=failover-)/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
);

/**
 * Advice is written for the deployment without a name. Wherever it leaves for people, this directs its commands, state
 * machines and stacks to the given deployment. A second call changes nothing. Pure.
 */
export const inDeployment = (deployment: Deployment, advice: string): string =>
  deployment.name === undefined
    ? advice
    : advice.replace(beforeName, prefixOf(deployment)).replace(beforeVerb, `--deployment ${deployment.name} `);
