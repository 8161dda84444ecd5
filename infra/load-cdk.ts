/**
 * Loads the modules needed to synthesise a configuration, which takes several seconds. In the npm package,
 * `build/packaged-cdk.ts` replaces this module.
 */
export const loadCdk = async () => {
  const [{ App }, { addFailoverStacks }] = await Promise.all([import('aws-cdk-lib'), import('./index.ts')]);
  return { App, addFailoverStacks };
};
