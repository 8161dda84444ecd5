import { parseJson } from '../../functions/contract/parse-json.ts';
import { Report } from '../../report/contract.ts';
import type { Entry } from '../../sandbox/history.ts';
import { openGdf } from '../stage/actors/gdf.ts';
import type { Recording } from './record.ts';

/**
 * Generates the report of each cutover and game day of a story with ECS services, as for a postmortem. Call it after
 * the story has ended, so that its calls cannot change the story.
 */
export const readReports = async ({ stage, story }: Recording): Promise<readonly Report[]> => {
  if (!story.looks.some(({ services }) => services?.length)) return [];
  const runs = stage.history.entries.filter((entry) => endsCutover(entry, story.name));
  const gdf = openGdf(stage);
  const reports: Report[] = [];
  try {
    for (const { detail } of runs) {
      const line = `gdf report ${story.name} --json --run ${String(detail?.arn).replace('stateMachine', 'execution')}:${detail?.execution}`;
      const { status, result } = await gdf.run(line);
      if (status !== 0) throw new Error(`${line} exits with ${status}: ${result}`);
      reports.push(Report.parse(JSON.parse(result)));
    }
  } finally {
    await gdf.close();
  }
  return reports;
};

const endsCutover = ({ kind, detail }: Entry, name: string): boolean => {
  if (kind !== 'execution') return false;
  const { datastore, cache, outcome, executions } = Object(parseJson(String(detail?.output)));
  const hasMoved =
    ['lossless', 'lossy', 'separated', 'restored', 'published'].includes(outcome) || executions?.length > 0;
  return hasMoved && (datastore ?? cache) === name;
};
