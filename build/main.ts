import { cpSync, globSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { bundleFunctions } from '../infra/bundle-functions.ts';
import { packagesIn } from './bundled-packages.ts';
import { bundleEndpoint, bundleLibrary } from './bundles.ts';
import { writeDeclarations } from './declarations.ts';
import { demoAssembly } from './demo-assembly.ts';
import { licencesOf } from './licences.ts';
import { bundlePrograms } from './programs.ts';
import { sbomOf } from './sbom.ts';

/**
 * `npm run build` writes everything that the package ships into `dist/`. `prepare.mjs` runs it whenever npm
 * packs or installs this folder.
 */
const root = path.join(import.meta.dirname, '..');
const dist = path.join(root, 'dist');
const source = (name: string): string => path.join(root, name);
const inDist = (name: string): string => path.join(dist, name);

// esbuild and tsc are Go programs. Collecting garbage less often trades memory for speed.
process.env.GOGC ??= '400';

rmSync(dist, { recursive: true, force: true });
mkdirSync(dist);
// Marks the declarations as belonging to a CommonJS module.
writeFileSync(inDist('package.json'), '{"type":"commonjs"}\n');
for (const definition of globSync('state-machines/*.json', { cwd: root }))
  cpSync(source(definition), inDist(definition));
cpSync(source('cli/proxy/lua'), inDist('proxy/lua'), { recursive: true });

// Build sequentially, so that esbuild keeps only one bundle in memory at a time.
await writeDeclarations(inDist('types'));
const bundles = [
  ...(await bundleFunctions(inDist('functions'))),
  await bundlePrograms(dist),
  await bundleLibrary(source('infra/index.ts'), inDist('index.js')),
  await bundleEndpoint(source('client/endpoint.ts'), inDist('endpoint.js')),
  await bundleEndpoint(source('client/endpoint.ts'), inDist('endpoint.mjs')),
];
const packages = packagesIn(bundles, root);
writeFileSync(inDist('LICENSES.txt'), licencesOf(packages));
writeFileSync(inDist('sbom.cdx.json'), sbomOf(packages, root));
writeFileSync(inDist('demo-assembly.json'), JSON.stringify(demoAssembly(inDist('index.js'))));
