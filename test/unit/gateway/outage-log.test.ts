import { expect, test } from 'vitest';
import { createOutageLog } from '../../../src/gateway/outage-log.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { createManualClock } from '../../support/manual-clock.ts';

test('logs the start of each outage immediately, then the number of failed requests once a second', async () => {
  const clock = createManualClock();
  const lines: unknown[] = [];
  const report = createOutageLog({ clock, logger: { ...silentLogger, warn: (fields, message) => lines.push([message, fields]) } });
  const line = (part: string, requests: number) => [`requests failed: ${part} unavailable`, { requests, error: 'gone' }];
  for (let request = 0; request < 1_000; request++) report('read models', new Error('gone'));
  report('event log', new Error('gone'));
  expect(lines.splice(0)).toEqual([line('read models', 1), line('event log', 1)]);
  await clock.advance(1_000);
  expect(lines.splice(0)).toEqual([line('read models', 999)]);
  await clock.advance(10_000);
  report('read models', new Error('gone'));
  expect(lines).toEqual([line('read models', 1)]);
});
