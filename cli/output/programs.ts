import { readFileSync } from 'node:fs';
import path from 'node:path';

/** The npm package contains only bundles, whereas a checkout runs the TypeScript sources. */
export const isCheckout = import.meta.url.endsWith('.ts');

/** npx adds gdf to the PATH only while it is running, so the next command needs npx too. */
const installedCommand = process.env.npm_command === 'exec' ? 'npx gdf' : 'gdf';

/** The commands that start each program. Every hint that suggests a command begins with one of these. */
export const { gdf, drillProgram, sandboxProgram } = isCheckout
  ? { gdf: 'script/gdf', drillProgram: 'script/drill', sandboxProgram: 'npm run sandbox --' }
  : { gdf: installedCommand, drillProgram: `${installedCommand} drill`, sandboxProgram: `${installedCommand} sandbox` };

/** The default sandbox port. `--port` or `GDF_PORT` overrides it. */
export const sandboxPort = 4566;

/** The root of the checkout or package. In both, this code is two folders below it. */
export const packageRoot = path.join(import.meta.dirname, '../..');

export const readVersion = (): string =>
  JSON.parse(readFileSync(path.join(packageRoot, 'package.json'), 'utf8')).version;
