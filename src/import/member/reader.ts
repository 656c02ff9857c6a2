import { fork } from 'node:child_process';
import { limits } from '../../config/limits.ts';
import { ImportStopped, type ImportTask } from '../../network/integration/import/importer.ts';
import { readerProgram } from '../reader-program.ts';
import type { FromReader, GatewayCalls, ReaderInput, ReaderResult, ToReader } from './protocol.ts';

/**
 * Runs the importer in a child process, so that no archive can block the gateway's event loop or exhaust its heap.
 * @throws {ImportStopped}
 */
export async function runReader(input: ReaderInput, calls: GatewayCalls, { context, report, signal }: ImportTask): Promise<ReaderResult> {
  signal.throwIfAborted();
  const { clock } = context.services;
  // The child does not inherit our environment, which contains secrets.
  const child = fork(readerProgram, {
    execArgv: [`--max-old-space-size=${limits.ownImportHeapBytesMax / 1024 ** 2}`],
    env: {},
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    serialization: 'advanced',
  });
  const exited = new Promise((resolve) => child.on('exit', resolve).on('error', resolve));
  const send = (message: ToReader): void => void child.send(message, () => undefined);
  const timers: (() => void)[] = [];
  // Calls run one at a time, so that an import uses one database connection, and none runs after a failure.
  let lastCall = Promise.resolve();
  try {
    return await new Promise((resolve, reject) => {
      const stopWith = (code: ImportStopped['code']) => () => reject(new ImportStopped(code));
      const endReading = clock.after(limits.ownImportReadMs, stopWith('too-complex'));
      timers.push(endReading, clock.after(limits.ownImportRunMs, stopWith('interrupted')));
      signal.addEventListener('abort', stopWith('interrupted'));
      child.on('error', reject);
      // Node aborts when its heap is full.
      child.on('exit', (code, cause) =>
        reject(cause === 'SIGABRT' ? new ImportStopped('too-complex') : new Error(`the reader exited (${code ?? cause})`)),
      );
      child.on('message', (message: FromReader) => {
        if ('progress' in message) report.progress = message.progress;
        else if ('skipped' in message) resolve(message);
        else if ('stopped' in message) reject(new ImportStopped(message.stopped));
        else if ('failed' in message) reject(new Error(message.failed));
        else {
          // The first call follows the parsing.
          endReading();
          lastCall = lastCall.then(async () =>
            send({ id: message.id, result: await Reflect.apply(calls[message.call], calls, message.args) }),
          );
          lastCall.catch(reject);
        }
      });
      send({ input });
    });
  } finally {
    for (const cancel of timers) cancel();
    child.removeAllListeners('message').kill('SIGKILL');
    await Promise.allSettled([exited, lastCall]);
  }
}
