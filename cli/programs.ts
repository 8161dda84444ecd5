import { readFileSync } from 'node:fs';

/** The npm package has bundles only. A checkout runs the TypeScript sources. */
export const isCheckout = import.meta.url.endsWith('.ts');

/** npx puts gdf on the PATH only while it runs, so the next command needs npx too. */
const installed = process.env.npm_command === 'exec' ? 'npx gdf' : 'gdf';

/** What people type to start each program. Every hint that names a command begins with one of these. */
export const { gdf, drillProgram, sandboxProgram } = isCheckout
  ? { gdf: 'script/gdf', drillProgram: 'script/drill', sandboxProgram: 'npm run sandbox --' }
  : { gdf: installed, drillProgram: `${installed} drill`, sandboxProgram: `${installed} sandbox` };

/** The port of the sandbox, unless `--port` or `GDF_PORT` names another. */
export const sandboxPort = 4566;

/** The version of the package. There, the code of gdf lies two folders deep. */
export const version = (): string =>
  JSON.parse(readFileSync(new URL(isCheckout ? '../package.json' : '../../package.json', import.meta.url), 'utf8'))
    .version;
