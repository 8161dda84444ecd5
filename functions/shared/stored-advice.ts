import { type Advice, aws, type GdfCall, joinAdvice } from '../contract/advice.ts';
import { gdfVerbs } from '../contract/gdf-verbs.ts';

/** The only patterns for the orchestrator's own sentences. They read what a Region has stored or returned as text. */

const commandPattern = new RegExp(
  `(\\baws (?:ec2|elasticache|stepfunctions) [a-z -]+ --.*?(?=\`| aws |\\)?\\. |\\)?\\.?$)|(?<=: )gdf (?:--deployment \\w+ )?(?:${gdfVerbs.join('|')})\\b[\\w @-]*)`,
);

/**
 * Recovers the commands from a stored finding, blocker or error. The journal and a run's output only contain them as
 * text, but gdf must add its options to them, because a sandbox's clusters may have the same names as real ones.
 *
 * Never pass user input to this function, such as the reason for a run or for the automation switch. Pure.
 */
export const parseStoredAdvice = (text: string): Advice =>
  joinAdvice(
    text.split(commandPattern).map((piece, index) => {
      if (index % 2 === 0) return piece;
      const line = piece.replace(/^\w+ (--deployment \w+ )?/, '');
      return piece.startsWith('aws') ? aws(line) : { kind: 'gdf', value: line, call: parseGdfCall(line) };
    }),
  );

const parseGdfCall = (line: string): GdfCall => {
  const [command, ...flags] = line.trim().split(' --');
  const [verb, ...names] = String(command).split(' ');
  const toField = (flag: unknown) => String(flag).replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
  const options = flags.map((words) => words.split(' ')).map(([flag, value = true]) => [toField(flag), value]);
  return { verb: String(verb), names, options: Object.fromEntries(options) };
};

/** Finds the member of a request that an older release has rejected as unknown. Pure. */
export const findRejectedMember = (message: string): string | undefined =>
  /^the input: Unrecognized keys?: "(\w+)"/.exec(message)?.[1];

/** Finds the code of a note in a stored run that has only sentences. Undefined if the note is unknown. Pure. */
export const recogniseStoredNote = (text: string): { readonly code: string } | undefined =>
  storedNotePatterns.flatMap(([code, pattern]) => (pattern.test(text) ? { code } : []))[0];

/** Where a pattern has two wordings, the second is that of version 0.5.0. Current wording does not belong here. */
const storedNotePatterns: readonly (readonly [code: string, RegExp])[] = [
  ['BackupAge', /^The backup \S+ (contains data as of|has the data of) [^.]+\.$/],
  [
    'LaterWrites',
    /^(All later writes are missing|It lacks all later writes)\. Keys that were deleted later come back(, so \w+ jobs run again)?\.$/,
  ],
  ['OtherCluster', /^Clients moved to their current cluster after this backup was created\./],
  ['OtherBackups', /^Other backups (in this Region|here): /],
  ['ExpiryUnknown', /^The backup has [1-9]\d* keys, but it is unknown how many have expired\.$/],
  ['NoneExpired', /^The backup has [1-9]\d* keys, (none of which have a TTL|of which none expires)\.$/],
  ['SomeExpired', /^\d+ keys (in|of) the backup have a TTL, so /],
  ['EmptyHint', /^To start without data instead, /],
  ['StartsEmpty', /^The cluster starts empty\./],
  ['SettingsFrom', /^The cluster gets the settings of the backup \S+$/],
  ['NodeType', /^The node type of the restored cluster is \S+$/],
  ['NothingRestored', /^Nothing is restored or copied\./],
  ['DnsBlocked', /^The DNS record \S+ cannot currently be updated: /],
  ['Unproven', /^\S+ is unproven: /],
  ['TestPassed', /^A restore test passed /],
];
