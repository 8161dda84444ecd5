import { expect, test } from '@jest/globals';
import { getClusterModeMismatchWarning } from '../../cli/inspect/overview/cluster-mode.ts';

const region = (value: object | undefined) => ({ published: Object({ outcome: 'answered', value }) });
const [withMode, without] = [region({ configuration: 'host' }), region({ primary: 'host' })];
const dark = { published: Object({ outcome: 'dark' }) };

test.each([
  [undefined, [withMode, dark], 'set it to true'],
  [true, [without], 'remove the setting'],
  [true, [withMode], undefined],
  [undefined, [without], undefined],
  [true, [region(undefined), dark], undefined],
])('gdf ready flags clusterMode only if a published endpoint contradicts it (%#)', (clusterMode, regions, remedy) => {
  expect(getClusterModeMismatchWarning({ path: 'backups.carts', clusterMode, regions })).toEqual(
    remedy ? [expect.stringMatching(`^backups.carts.clusterMode: .*${remedy}$`)] : [],
  );
});
