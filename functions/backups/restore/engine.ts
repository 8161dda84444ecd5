import type { Engine, Manifest } from '../../contract/manifest.ts';

/** Which engine a restored cluster runs. All of this file is pure. */

/**
 * Positive if `a` is the later engine, and so loads the files of `b`. Valkey follows Redis OSS 7.1, the last version that
 * ElastiCache offers. A serverless cache names only its major version.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/VersionManagement.HowTo.html
 */
export const compareEngines = (a: Engine, b: Engine): number => {
  const partsOf = ({ engine, engineVersion }: Engine): number[] => [
    Number(engine === 'valkey'),
    ...engineVersion.split('.', 2).map(Number),
  ];
  const [ours, theirs] = [partsOf(a), partsOf(b)];
  return ours.map((part, index) => part - Number(theirs[index])).find(Boolean) ?? 0;
};

/** The backup with the cache's present engine, if that was upgraded since. Otherwise the same object. */
export const withUpgrade = (manifest: Manifest, present: Engine | undefined): Manifest =>
  present && compareEngines(present, manifest) > 0
    ? { ...manifest, engine: present.engine, engineVersion: present.engineVersion }
    : manifest;

/** For example `Redis OSS 7.1`. */
export const engineText = ({ engine, engineVersion }: Engine): string =>
  `${engine === 'valkey' ? 'Valkey' : 'Redis OSS'} ${engineVersion.split('.', 2).join('.')}`;
