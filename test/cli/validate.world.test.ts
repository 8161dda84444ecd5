import { expect, test } from '@jest/globals';
import { runGdf } from './run-gdf.ts';

test('gdf validate synthesises the demo without credentials, and reports that it has not checked the account', async () => {
  const { status, out, err } = await runGdf(['validate', '--json'], { AWS_ENDPOINT_URL: 'http://127.0.0.1:1' });
  expect({ status, err }).toEqual({ status: 0, err: '' });
  expect(JSON.parse(out)).toEqual({
    file: 'failover.config.ts',
    valid: true,
    synthesised: true,
    problems: [],
    warnings: [],
    notChecked: [expect.stringContaining('exist in AWS')],
  });
});
