import { Writable } from 'node:stream';
import { expect, test } from 'vitest';
import { systemClock } from '../../../src/platform/clock.ts';
import { createOutbox } from '../../../src/gateway/websocket/outbox.ts';
import { eventually } from '../../support/wait-for.ts';

test('coalesces all writes to a connection within each event loop turn', async () => {
  const outbox = createOutbox(systemClock);
  const flushed: string[] = [];
  const connection = new Writable({
    decodeStrings: false,
    write: (chunk: string, _encoding, done) => done(void flushed.push(chunk)),
    writev: (chunks, done) => done(void flushed.push(chunks.map(({ chunk }) => chunk as string).join())),
  });
  for (const turn of ['first', 'second', 'third']) {
    for (const part of ['a', 'b', 'c']) {
      outbox.hold(connection);
      connection.write(turn + part);
    }
    await eventually(() => flushed.at(-1)?.startsWith(turn) === true, `the writes of the ${turn} turn are flushed`);
  }
  expect(flushed).toEqual(['firsta,firstb,firstc', 'seconda,secondb,secondc', 'thirda,thirdb,thirdc']);
});
