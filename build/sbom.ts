import { type Package, readPackage } from './bundled-packages.ts';

/**
 * Lists the bundled packages in a CycloneDX document, because scanners cannot detect them in minified code. The
 * timestamp and serial number are omitted to keep the build reproducible. https://cyclonedx.org/docs/1.6/json/
 */
export const buildSbom = (packages: readonly Package[], root: string): string => {
  const component = toComponent(readPackage(root));
  const components = packages.map(toComponent);
  const dependencies = [{ ref: component.purl, dependsOn: components.map(({ purl }) => purl) }];
  const sbom = {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    version: 1,
    metadata: { component },
    components,
    dependencies,
  };
  return `${JSON.stringify(sbom, undefined, 2)}\n`;
};

const toComponent = ({ name, version, license }: Package) => {
  const purl = `pkg:npm/${name.replace('@', '%40')}@${encodeURIComponent(version)}`;
  return {
    type: 'library',
    'bom-ref': purl,
    name,
    version,
    purl,
    ...(license && { licenses: [{ expression: license }] }),
  };
};
