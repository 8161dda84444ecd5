import { type BuildOptions, build, type Metafile } from 'esbuild';

/** Writes a bundle, and returns its metafile. `node-20.ts` explains the target. */
export const writeBundle = async (options: BuildOptions): Promise<Metafile> => {
  const common = { bundle: true, platform: 'node', target: 'node20', metafile: true, logLevel: 'warning' } as const;
  const { metafile } = await build({ ...common, ...options, metafile: true });
  return metafile;
};
