import { gdf, sandboxPort, sandboxProgram } from '../../cli/output/programs.ts';
import { terminal } from '../../cli/output/terminal.ts';
import { columns, indented, type Line, splitLines } from '../../cli/output/text.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { parseJson } from '../../functions/contract/parse-json.ts';
import type { Entry } from '../history.ts';
import type { World } from '../world.ts';
import { listCachesWithClients } from './backed-up-caches.ts';

/** The endpoint and configuration of a running sandbox. */
type SandboxTarget = Pick<World, 'endpoint' | 'config'>;

/**
 * Prints the getting-started commands, then each page as it is sent. `file` is the configuration file, or undefined for
 * the demo.
 */
export const showPages = (world: World, file: string | undefined): void => {
  terminal.print(...formatBanner(world, file));
  const show = (entry: Entry): void => terminal.print(...formatPageEntry(entry, world));
  for (const entry of world.history.entries) show(entry);
  world.history.follow(show);
};

const formatPortFlag = ({ endpoint }: SandboxTarget): string => {
  const { port } = new URL(endpoint);
  return Number(port) === sandboxPort ? '' : ` --port ${port}`;
};

const formatGdfFlags = (sandbox: SandboxTarget): string => ` --sandbox${formatPortFlag(sandbox)}`;

/**
 * Formats a page for the sandbox's terminal, and returns nothing for other entries. Adds the sandbox options to the
 * page's commands, because sandbox clusters can share names with real ones. Pure.
 */
export const formatPageEntry = ({ kind, at, region, name, detail }: Entry, sandbox: SandboxTarget): readonly Line[] => {
  if (kind !== 'page' && kind !== 'notice') return [];
  const message = String(detail?.message);
  const { AlarmName, NewStateValue, OldStateValue, NewStateReason, AlarmDescription } = Object(parseJson(message));
  const heading = `${new Date(at).toISOString().slice(11, 19)} UTC ${region}`;
  // Chat messages duplicate the page. A new alarm sends an `OK` that does not resolve anything.
  const isIncident =
    name === deploymentNames(sandbox.config).pagerTopic &&
    !(NewStateValue === 'OK' && OldStateValue === 'INSUFFICIENT_DATA');
  if (kind === 'notice')
    return isIncident ? [{ text: `${heading} ${name}: ${NewStateValue} ${AlarmName}`, style: 'dim' }] : [];
  // A single-line command is never wrapped, so it can be pasted.
  const text = AlarmName ? `${AlarmDescription}\nReason: ${NewStateReason}` : message.replace(/\\\n */g, '');
  return [
    '',
    { text: `${heading} page: ${detail?.subject}`, style: 'strong' },
    ...splitLines(removeConsoleLinks(text)).map((line) => `  ${redirectToSandbox(line, sandbox)}`.trimEnd()),
  ];
};

/** A console link would open the real account, where the page's input would start a real run. */
const removeConsoleLinks = (text: string): string =>
  text.replace(/^Console: .*\n/gm, '').replace(/^https:\/\/\S+\.console\..*/gm, '(The sandbox has no console.)');

/**
 * Like any subscriber, the sandbox only receives a page as text. A gdf command appears on its own line, in backticks,
 * or between a colon and the end of the sentence.
 */
const redirectToSandbox = (line: string, sandbox: SandboxTarget): string =>
  line
    .replace(/\baws (?=[a-z0-9]+ (?:wait )?[a-z-]+ --)/g, () => `aws --endpoint-url ${sandbox.endpoint} `)
    .replace(
      /^gdf (.+)|(?<=`)gdf ([^`]+)|(?<=: )gdf ([^.]+)/g,
      (command) => `${gdf}${command.slice('gdf'.length)}${formatGdfFlags(sandbox)}`,
    );

const formatBanner = (world: World, file: string | undefined): readonly Line[] => {
  const primary = world.datastores[0]?.primary.region ?? Object.values(world.config.backups ?? {})[0]?.home;
  const port = formatPortFlag(world);
  const [cache] = listCachesWithClients(world.config)[0] ?? [];
  const cacheCommands = [
    [`${sandboxProgram} write ${cache}${port}`, '# writes like your application'],
    [`${sandboxProgram} kill ${cache}${port}`, '# kills only the cache'],
  ];
  return [
    { text: 'To rehearse an outage, run these in another terminal:', style: 'strong' },
    ...columns([
      [redirectToSandbox('gdf status', world), '# shows who can write'],
      ...(cache !== undefined && world.datastores.length === 0 ? cacheCommands : []),
      [`${sandboxProgram} blackout ${primary}${port}`, '# then follow the pages'],
      [`${sandboxProgram} heal ${primary}${port}`, '# ends the outage'],
      [`${sandboxProgram} addresses${port}`, '# shows how to connect'],
    ]).map(indented),
    '',
    `This sandbox simulates ${file ?? 'the demo'} at ${world.endpoint}, without AWS.`,
    ...describeExpectedDelay(world),
    'Pages appear below, with commands that only affect the sandbox. Press Ctrl-C to stop.',
  ];
};

/** The sandbox runs in real time. Without this line, the user could think that the blackout had no effect. */
const describeExpectedDelay = ({ config, elasticache }: World): readonly string[] => {
  const [first] = Object.values(config.datastores);
  return first
    ? [`An outage must last ${first.policy.persistence} s (policy.persistence) before a run acts or requests approval.`]
    : [
        `You are paged about four minutes into an outage, and a restore takes ${elasticache.delays.createCluster / 60_000} minutes.`,
      ];
};
