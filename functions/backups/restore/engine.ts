import type { Engine, Manifest } from '../../contract/manifest.ts';

/** Determines the engine that a restored cluster runs. Pure. */

/**
 * Positive if `a` is the later engine and can therefore load files from `b`. Valkey comes after Redis OSS 7.1, the last
 * Redis OSS version that ElastiCache offers. A serverless cache reports only its major version.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/VersionManagement.HowTo.html
 */
export const compareEngines = (a: Engine, b: Engine): number => {
  const toVersionParts = ({ engine, engineVersion }: Engine): number[] => [
    Number(engine === 'valkey'),
    ...engineVersion.split('.', 2).map(Number),
  ];
  const [left, right] = [toVersionParts(a), toVersionParts(b)];
  return left.map((part, index) => part - Number(right[index])).find(Boolean) ?? 0;
};

/**
 * Returns the manifest with the cache's current engine if that has since been upgraded, and the same object otherwise.
 */
export const withUpgrade = (manifest: Manifest, currentEngine: Engine | undefined): Manifest =>
  currentEngine && compareEngines(currentEngine, manifest) > 0
    ? { ...manifest, engine: currentEngine.engine, engineVersion: currentEngine.engineVersion }
    : manifest;

/** For example, `Redis OSS 7.1`. */
export const formatEngine = ({ engine, engineVersion }: Engine): string =>
  `${engine === 'valkey' ? 'Valkey' : 'Redis OSS'} ${engineVersion.split('.', 2).join('.')}`;
