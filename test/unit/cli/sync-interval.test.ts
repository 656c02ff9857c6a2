import { expect, it } from 'vitest';
import { parseSyncInterval } from '../../../src/config/parse-settings.ts';

it('parses the sync intervals of nats-server', () => {
  expect(['always', '500ms', '1.5s', '1m30s', '1h'].map(parseSyncInterval)).toEqual([0, 500, 1_500, 90_000, 3_600_000]);
});

// To nats-server, zero means its default of two minutes.
it.each(['0s', '10', '-1s', 'never', '25h'])('rejects the sync interval %s', (text) => {
  expect(() => parseSyncInterval(text)).toThrow('use always, or a duration');
});
