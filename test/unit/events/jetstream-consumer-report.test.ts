import { expect, test } from 'vitest';
import { JetStreamError } from '../../../src/events/jetstream/api.ts';
import { createConsumerReport } from '../../../src/events/jetstream/delivery/consumer-report.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { NatsRequestFailed } from '../../../src/platform/nats/pending-requests.ts';

test('logs each kind of consumer creation failure once, and logs the recovery', () => {
  const lines: string[] = [];
  const warn = ({ err }: { err?: Error }) => void lines.push(err!.message);
  const report = createConsumerReport({ ...silentLogger, warn, info: () => void lines.push('well') });
  report.created();
  for (let attempt = 1; attempt < 100; attempt++) report.failed(new NatsRequestFailed('no-answer', `no answer for consumer ${attempt}`));
  for (let attempt = 1; attempt < 100; attempt++) {
    report.failed(new JetStreamError(10_008, 'no leader'));
    report.failed(new NatsRequestFailed('no-answer', `no answer for consumer ${attempt}`));
  }
  report.created();
  report.created();
  report.failed(new NatsRequestFailed('no-answer', 'again'));
  expect(lines).toEqual(['no answer for consumer 1', 'no leader', 'well', 'again']);
});
