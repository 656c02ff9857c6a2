import { expect, test } from 'vitest';
import { JetStreamError } from '../../../src/events/jetstream/api.ts';
import { createConsumerReport } from '../../../src/events/jetstream/delivery/consumer-report.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { NatsRequestFailed } from '../../../src/platform/nats/pending-requests.ts';

test('that the log gives no consumer is told once for each reason, and that it does again', () => {
  const lines: string[] = [];
  const warn = ({ err }: { err?: Error }) => void lines.push(err!.message);
  const report = createConsumerReport({ ...silentLogger, warn, info: () => void lines.push('well') });
  report.created();
  for (let tries = 1; tries < 100; tries++) report.failed(new NatsRequestFailed('no-answer', `no answer for consumer ${tries}`));
  for (let tries = 1; tries < 100; tries++) {
    report.failed(new JetStreamError(10_008, 'no leader'));
    report.failed(new NatsRequestFailed('no-answer', `no answer for consumer ${tries}`));
  }
  report.created();
  report.created();
  report.failed(new NatsRequestFailed('no-answer', 'again'));
  expect(lines).toEqual(['no answer for consumer 1', 'no leader', 'well', 'again']);
});
