import { type Deployment, deploymentNames } from './deployment.ts';
import { runbookPath } from './names.ts';
import type { Statement } from './statement.ts';

/**
 * Human-readable text. Its commands and names remain structured data until `print` knows the audience. A plain string
 * is printed verbatim, so it may contain user input but must not contain a command.
 */
export type Advice = string | Reference | ComposedAdvice | UnrenderedAdvice;

interface ComposedAdvice {
  readonly parts: readonly (string | Reference)[];
  readonly statements: readonly Statement[];
  readonly rating?: Rating;
}

/**
 * How much a sentence matters, the worst first.
 *
 * - `loss`: data was or will be lost.
 * - `outage`: clients cannot write.
 * - `blocker`: a failover or restore would not work.
 * - `stranded`: some clients may be unable to use the cache.
 * - `reminder`: a task that can wait until nothing worse is left.
 * - `detail`: a screen for several caches leaves it out.
 * - `routine`: the JSON of several restores leaves it out too.
 */
export const severities = [
  'loss',
  'outage',
  'blocker',
  'stranded',
  'warning',
  'reminder',
  'detail',
  'routine',
] as const;
export type Severity = (typeof severities)[number];

interface Rating {
  readonly severity: Severity;
  /** The wording for a list of several caches. It omits the names that differ between them. */
  readonly summary?: Advice | undefined;
}

/** A quotation, or a command or name whose spelling depends on the audience. */
export interface Reference<Kind extends keyof typeof printers = keyof typeof printers> {
  readonly kind: Kind;
  readonly value: string;
  /** Set for a gdf command that was built from its arguments. A page derives the console's equivalent from them. */
  readonly call?: GdfCall;
}

export interface GdfCall {
  readonly verb: string;
  readonly names: readonly string[];
  readonly options: Readonly<Record<string, unknown>>;
}

/**
 * No value has this type. Including a symbol in the `Advice` union makes it a compile error to use advice in an
 * ordinary template literal.
 */
type UnrenderedAdvice = symbol & { readonly needsPrint: true };

/** The reader of advice. For pages and alarms, the configuration serves as the audience. */
export interface Audience extends Deployment {
  /** The URL of the runbook. */
  readonly runbook?: string;
  /** The options that follow `aws`, each preceded by a space. */
  readonly awsFlags?: string;
  /**
   * The command that starts gdf in this terminal, and the options appended to each command to select the deployment.
   */
  readonly terminal?: { readonly program: string; readonly flags: string };
}

const printers = {
  gdf: (line: string, { name, terminal }: Audience): string => {
    if (terminal) return `${terminal.program} ${line}${terminal.flags}`;
    return name === undefined ? `gdf ${line}` : `gdf --deployment ${name} ${line}`;
  },
  aws: (line: string, { awsFlags = '' }: Pick<Audience, 'awsFlags'>): string => `aws${awsFlags} ${line}`,
  machine: (workflow: string, audience: Audience): string => deploymentNames(audience).machine(workflow),
  stack: (suffix: string, audience: Audience): string => `${deploymentNames(audience).stem}-${suffix}`,
  switch: (datastore: string, audience: Audience): string => deploymentNames(audience).switchParameter(datastore),
  acknowledged: (datastore: string, audience: Audience): string =>
    deploymentNames(audience).acknowledgedParameter(datastore),
  runbook: (heading: string, { runbook = runbookPath }: Audience): string => `${runbook}#${toAnchor(heading)}`,
  quoted: (text: string): string => text,
};

/** Renders advice as text. Pure. */
export const print = (audience: Audience, text: Advice): string =>
  getAdviceParts(text)
    .map((part) => (typeof part === 'string' ? part : printers[part.kind](part.value, audience)))
    .join('');

/** Returns the plain strings and references in a piece of advice, in order. */
export const getAdviceParts = (text: Advice): readonly (string | Reference)[] => {
  if (typeof text === 'symbol') return [];
  return typeof text === 'object' && 'parts' in text ? text.parts : [text];
};

/** The tag for template literals that contain advice: advice`Run ${gdf('status')}.` */
export const advice = (strings: TemplateStringsArray, ...values: readonly (Advice | number)[]): Advice =>
  joinAdvice(
    strings.flatMap((text, index) => {
      const value = values[index] ?? '';
      return [text, typeof value === 'number' ? String(value) : value];
    }),
  );

/** Joins several pieces of advice. The result is a plain string unless it contains a reference or a statement. */
export const joinAdvice = (pieces: readonly Advice[], separator = ''): Advice => {
  const parts: (string | Reference)[] = [];
  for (const part of pieces.flatMap((piece, index) => [index === 0 ? '' : separator, ...getAdviceParts(piece)])) {
    const last = parts.at(-1);
    if (typeof part === 'string' && typeof last === 'string') parts[parts.length - 1] = last + part;
    else if (part !== '') parts.push(part);
  }
  const statements = pieces.flatMap(getStatements);
  return parts.length > 1 || statements.length > 0 ? { parts, statements } : (parts[0] ?? '');
};

/** Attaches a code that identifies what the text says. Programs read the code, so the wording is free to change. */
export const withStatement = (code: Statement['code'], text: Advice, value?: Statement['value']): Advice => ({
  parts: getAdviceParts(text),
  statements: [{ code, value }, ...getStatements(text)],
});

export const getStatements = (text: Advice): readonly Statement[] =>
  typeof text === 'object' && 'statements' in text ? text.statements : [];

/** Rates a sentence. Advice that is composed from it has no rating, because it may say more. */
export const withSeverity = (severity: Severity, text: Advice, summary?: Advice): Advice => ({
  parts: getAdviceParts(text),
  statements: getStatements(text),
  rating: { severity, summary },
});

export const getRating = (text: Advice): Rating | undefined =>
  typeof text === 'object' && 'rating' in text ? text.rating : undefined;

const createReferenceBuilder =
  <Kind extends Reference['kind']>(kind: Kind) =>
  (value: string): Reference<Kind> | UnrenderedAdvice => ({ kind, value });

/** A gdf command, without the program name: `gdf('status sessions')`. */
export const gdf = createReferenceBuilder('gdf');

/** An AWS CLI command, without the program name. */
export const aws = createReferenceBuilder('aws');
export type AwsCommand = ReturnType<typeof aws>;

/**
 * Renders a command for text that is stored. AWS CLI commands are the same in every deployment, so no audience is
 * needed.
 */
export const formatAwsCommand = (command: AwsCommand): string => print({ account: '' }, command);

/** The state machine name for a workflow, such as `names.restore`. */
export const machineName = createReferenceBuilder('machine');

/** A stack name, given the part that follows `failover-`. */
export const stackName = createReferenceBuilder('stack');

/** The names of the datastore parameters that operators write. */
export const switchName = createReferenceBuilder('switch');
export const acknowledgedName = createReferenceBuilder('acknowledged');

/**
 * A link to the runbook section with the given heading. Each guard, failure and difference has a section named after
 * it.
 */
export const runbookSection = createReferenceBuilder('runbook');

/** Text that contains user input. Pages never scan it for cache error codes. */
export const quoted = createReferenceBuilder('quoted');

/** Converts a heading to an anchor, following GitHub's rules. */
export const toAnchor = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^a-z0-9 _-]/g, '')
    .replaceAll(' ', '-');
