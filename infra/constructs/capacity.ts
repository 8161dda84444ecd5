import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { App, Stack } from 'aws-cdk-lib';
import type { Construct } from 'constructs';
import type { Config, Datastore } from '../../functions/contract/config.ts';
import type { Region } from '../../functions/contract/region.ts';
import { maxTemplateBytes, StackTooLarge } from '../not-synthesised.ts';
import { listLocalCaches, listLocalDatastores, listProtectedEntries, type RegionContext } from './region-context.ts';
import {
  type ExceededLimit,
  findExceededLimit,
  isIndented,
  measureStack,
  type StackSize,
  type StackUsage,
} from './stack-limits.ts';

/** Adds the construct that is being validated to another stack, with another configuration. */
type AddTrial = (stack: Stack, config: Config) => Construct;

/** The context key that marks the app of a trial, which is measured instead of validated. */
const trialKey = 'global-datastore-failover:trial';

/**
 * Makes synthesis throw `StackTooLarge` if the stack exceeds an AWS limit. To say how many datastores and caches fit, it
 * then synthesises smaller configurations.
 */
export const validateCapacity = (scope: Construct, context: RegionContext, addTrial: AddTrial): void => {
  if (scope.node.tryGetContext(trialKey)) return;
  scope.node.addValidation({
    validate: () => {
      const usage = measureStack(scope);
      const exceeded = findExceededLimit(usage);
      if (!exceeded) return [];
      const measure: Measure = (trial) => measureTrial(trial, { addTrial, indents: isIndented(Stack.of(scope)) });
      // A returned message would reach gdf only as text, and every other Region would repeat the search.
      throw explain(context, { usage, exceeded, fits: calibrate(context, { usage, measure }) });
    },
  });
};

type Measure = (context: RegionContext) => StackUsage;
type Fits = (context: RegionContext) => boolean;

interface Overflow {
  readonly usage: StackUsage;
  readonly exceeded: ExceededLimit;
  readonly fits: Fits;
}

const explain = (context: RegionContext, { usage, exceeded, fits }: Overflow): StackTooLarge => {
  const { config, region } = context;
  const total = listProtectedEntries(context).length;
  const fitting = findLargestFit(context, fits);
  const compacted = config.compact ? fitting : findLargestFit({ region, config: { ...config, compact: true } }, fits);
  const [count, compactCount] = [listProtectedEntries(fitting).length, listProtectedEntries(compacted).length];
  const sentences = [
    `${region}: ${describeContents(context)} ${total === 1 ? 'does' : 'do'} not fit in one stack.`,
    exceeded.description,
    ...listOtherCauses(config, { usage, exceeded }),
    ...(compactCount > count
      ? [`With compact: true, ${compactCount === total ? 'everything fits' : `about ${compactCount} fit`}.`]
      : []),
    ...(count > 0
      ? [
          `${compactCount > count ? 'Without it, about' : 'About'} ${describeContents(fitting)} ${count === 1 ? 'fits' : 'fit'}.`,
        ]
      : []),
  ];
  return new StackTooLarge(sentences.join(' '), { canSplit: count > 0 });
};

/** A tenth of a stack's 500 resources. Fewer are not what has filled it. */
const manyResources = 50;

const listOtherCauses = (
  config: Config,
  { usage, exceeded: { limit, consumer } }: Omit<Overflow, 'fits'>,
): readonly string[] => {
  const addresses = new Set(config.pageTo).size;
  const otherResources = usage.resources - usage.ownResources.length;
  if (limit === 'role' && consumer === 'Restart') return ['Its policies list every service in ecsServices.'];
  if (limit === 'resources' && otherResources >= manyResources)
    return [`It has ${otherResources} resources besides this construct, so give the construct its own stack.`];
  if (limit === 'resources' && addresses >= manyResources)
    return [`Each of the ${addresses} addresses in pageTo is a resource, so use a mailing list.`];
  if (limit !== 'bytes') return [];
  if (usage.minifiedBytes <= maxTemplateBytes)
    return ['With suppressTemplateIndentation: true on the stack, the template is small enough.'];
  return config.tags ? ['Every resource repeats the tags.'] : [];
};

const describeContents = (context: RegionContext): string =>
  Object.entries({ datastore: listLocalDatastores(context).length, cache: listLocalCaches(context).length })
    .flatMap(([noun, count]) => (count === 0 ? [] : `${count} ${noun}${count === 1 ? '' : 's'}`))
    .join(' and ');

/** Shrinks a configuration until it fits in every Region, so that the user is not refused again by the next one. */
const findLargestFit = ({ config, region }: RegionContext, fits: Fits): RegionContext => {
  const shrink = (current: Config, member: Region): Config => {
    const context = { config: current, region: member };
    if (fits(context)) return current;
    let [fitting, tooMany] = [0, listProtectedEntries(context).length];
    while (tooMany - fitting > 1) {
      const count = Math.floor((fitting + tooMany) / 2);
      if (fits(keepFirst(context, count))) fitting = count;
      else tooMany = count;
    }
    return keepFirst(context, fitting).config;
  };
  return { region, config: [...new Set([region, ...config.regions])].reduce(shrink, config) };
};

/** Keeps the first datastores and caches of a Region, `count` in all, in their current proportion. Pure. */
const keepFirst = (context: RegionContext, count: number): RegionContext => {
  const [datastores, caches] = [listLocalDatastores(context), listLocalCaches(context)];
  const keptDatastores = count && Math.round((count * datastores.length) / (datastores.length + caches.length));
  const dropped = [...datastores.slice(keptDatastores), ...caches.slice(count - keptDatastores)].map(([name]) => name);
  const keep = <T>(entries: Readonly<Record<string, T>> = {}): Record<string, T> =>
    Object.fromEntries(Object.entries(entries).filter(([name]) => !dropped.includes(name)));
  const { config } = context;
  return { ...context, config: { ...config, datastores: keep(config.datastores), backups: keep(config.backups) } };
};

/** A trial lacks what the user's app adds to the stack, such as other resources and tags, so that is added to it. */
const calibrate = (
  context: RegionContext,
  { usage, measure }: { readonly usage: StackUsage; readonly measure: Measure },
): Fits => {
  const baseline = measure(context);
  return (trial) => {
    if (listProtectedEntries(trial).length === 0) return true;
    // The real stack has already been measured.
    if (trial.config === context.config && trial.region === context.region) return false;
    const size = measure(trial);
    const adjust = (key: keyof StackSize): number => size[key] + Math.max(0, usage[key] - baseline[key]);
    // Tags and metadata lengthen each of the construct's resources, so a smaller configuration has fewer of them.
    const droppedShare = Math.max(0, 1 - size.resources / baseline.resources);
    const savedBytes = droppedShare * Math.max(0, usage.ownBytes - baseline.ownBytes);
    return !findExceededLimit({
      ...size,
      resources: adjust('resources'),
      outputs: adjust('outputs'),
      bytes: adjust('bytes') - savedBytes,
    });
  };
};

const measureTrial = (
  { config, region }: RegionContext,
  { addTrial, indents }: { readonly addTrial: AddTrial; readonly indents: boolean },
): StackUsage => {
  const outdir = mkdtempSync(path.join(tmpdir(), 'failover-trial-'));
  const context = {
    [trialKey]: true,
    'aws:cdk:bundling-stacks': [],
    'aws:cdk:disable-creation-stack-traces': true,
    '@aws-cdk/core:stackResourceLimit': 0,
  };
  const disabledFeatures = { autoSynth: false, builtinCloudFormationValidation: false, treeMetadata: false };
  try {
    // The CDK CLI's context, which asks for bundling, would override `context`.
    const app = new App({ outdir, postCliContext: context, ...disabledFeatures });
    const env = { account: config.account, region };
    const stack = new Stack(app, 'Trial', { env, suppressTemplateIndentation: !indents });
    const construct = addTrial(stack, {
      ...config,
      datastores: withNetworks(config.datastores),
      backups: withNetworks(config.backups),
    });
    app.synth({ skipValidation: true });
    return measureStack(construct);
  } finally {
    rmSync(outdir, { recursive: true, force: true });
  }
};

const someNetwork = { vpc: 'vpc-0', subnets: ['subnet-0'], securityGroups: ['sg-0'] };

/** A trial has no access to the VPC that was passed to the construct. */
const withNetworks = <T extends Pick<Datastore, 'network'>>(
  caches: Readonly<Record<string, T>> = {},
): Record<string, T> =>
  Object.fromEntries(
    Object.entries(caches).map(([name, cache]) => {
      const networks = Object.entries(cache.network).map(([region, network]) => [
        region,
        network.vpc ? network : { ...network, ...someNetwork },
      ]);
      return [name, { ...cache, network: Object.fromEntries(networks) }];
    }),
  );
