import path from 'node:path';
import type { Plugin } from 'esbuild';

/** For the npm package, replaces every module called `name` with `build/<substitute>.ts`. */
export const replaceModule = (name: string, substitute: string): Plugin => ({
  name: `instead-of-${name}`,
  setup: ({ onResolve }) => {
    const replacement = { path: path.join(import.meta.dirname, `${substitute}.ts`) };
    onResolve({ filter: new RegExp(`/${name}\\.ts$`) }, () => replacement);
  },
});
