import { freshAssembly } from '../../sandbox/world/assembly.ts';

/**
 * Jest's global setup for the `world` project. It synthesises once before the first test, so that parallel workers do
 * not have to.
 */
export default async function assembleOnce(): Promise<void> {
  await freshAssembly();
}
