import { pageOf } from '../docs/markdown.ts';

/** The scenarios that test/scenarios/README.md names. A name that ends with `…` stands for several. */
export const documentedScenarios = (): readonly string[] => {
  const [, section = ''] =
    /^## Situations that have caught out other systems$(.*)/ms.exec(pageOf('test/scenarios/README.md').text) ?? [];
  const cells = section.split('\n').map((row) => row.split('|')[2] ?? '');
  return cells.flatMap((cell) => [...cell.matchAll(/`(.+?)`/g)].map(([, name = '']) => name));
};
