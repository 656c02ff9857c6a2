import { expect, test } from 'vitest';
import { startStarling } from '../../src/cli/embed.ts';
import { readConfig } from '../../src/config/config.ts';
import { toRawSettings, unknownOptionWarnings } from '../../src/config/options.ts';

test('options can be numbers, booleans, arrays and file URLs', () => {
  const options = {
    data: new URL('file:///srv/my%20data'),
    keepAlive: 5,
    backendOnly: true,
    origins: ['https://a.example', 'https://b.example'],
    operators: [],
    database: undefined,
  };
  expect(readConfig(toRawSettings(options), {})).toMatchObject({
    dataDirectory: '/srv/my data',
    keepAliveMs: 5000,
    backendOnly: true,
    origins: options.origins,
    operators: [],
    databaseUrl: undefined,
  });
  expect(readConfig(toRawSettings({ backendOnly: false }), {}).backendOnly).toBe(false);
});

test('an unknown option gets a warning with a suggestion', () => {
  expect(unknownOptionWarnings({ orgins: 'x', port: 1 })).toEqual([
    'startStarling is ignoring the unknown option orgins; did you mean origins?',
  ]);
});

test.each<[object, string]>([
  [{ backendOnly: 'maybe' }, 'backendOnly: "maybe" is not valid: use true or false'],
  [{ origins: [undefined] }, 'origins[0]: expected a string, but got undefined'],
  [{ natsCa: {} }, 'natsCa: expected the path or URL of a file, but got object'],
  [{ log: 'jetstream' }, 'log: jetstream requires nats to be set'],
  [{ roles: ['gateway'] }, 'roles: a node that runs only gateway needs nats to reach the other nodes'],
])('startStarling(%j) fails with an error that names the option', async (options, message) => {
  await expect(startStarling(options)).rejects.toMatchObject({ code: 'CONFIG_INVALID', message });
});
