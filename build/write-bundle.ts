import { type BuildOptions, build, type Metafile } from 'esbuild';

/** Writes a bundle for Node 20, the oldest supported version. Returns the bundle's metafile. */
export const writeBundle = async (options: BuildOptions): Promise<Metafile> => {
  const common = { bundle: true, platform: 'node', target: 'node20', metafile: true, logLevel: 'warning' } as const;
  const { metafile } = await build({ ...common, ...options, metafile: true });
  return metafile;
};
