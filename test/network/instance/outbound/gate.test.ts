import { expect, test } from 'vitest';
import { LogUnavailable } from '../../../../src/events/event-log.ts';
import { createMemoryLog } from '../../../../src/events/memory-log.ts';
import { eventTypes } from '../../../../src/network/events.ts';
import { outboundStream } from '../../../../src/network/instance/outbound/events.ts';
import { createOutboundGate, outboundWarnings } from '../../../../src/network/instance/outbound/gate.ts';
import { seededRandom } from '../../../../src/platform/random.ts';

const newLog = () => createMemoryLog({ eventTypes, random: seededRandom(1) });

test('a blocked gate opens without a restart, and a later recovery blocks again', async () => {
  const log = newLog();
  const append = async (type: 'OutboundBlocked' | 'OutboundAllowed') =>
    log.append(outboundStream, await log.head(outboundStream), { time: 1, events: [{ type }] });
  await append('OutboundBlocked');
  const gate = createOutboundGate(log);
  expect([await gate.isOpen(), await outboundWarnings(log)]).toEqual([false, [expect.stringContaining('starling outbound allow')]]);
  await append('OutboundAllowed');
  expect([await gate.isOpen(), await outboundWarnings(log)]).toEqual([true, []]);
  await append('OutboundBlocked');
  expect(await createOutboundGate(log).isOpen()).toBe(false);
});

test('the gate does not open while the log cannot be read', async () => {
  const gate = createOutboundGate({ ...newLog(), head: () => Promise.reject(new LogUnavailable('no leader')) });
  await expect(gate.isOpen()).rejects.toThrow(LogUnavailable);
});
