import { rmSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { ImportStopped } from '../../network/integration/import/importer.ts';
import { lowerPriority } from '../../platform/disk/process-priority.ts';
import { ImportFileError, ImportLimitError } from '../text/import-file-error.ts';
import { importUpload } from './import-upload.ts';
import type { FromReader, GatewayCalls, ReaderInput, ToReader } from './protocol.ts';

// The child process started by `reader.ts`. It reads one upload, and is then killed.

const pending = new Map<number, (result: unknown) => void>();
let lastId = 0;

// Without a callback, sending to a killed gateway would crash this process before it has removed the archive.
const send = (message: FromReader): void => void process.send!(message, () => undefined);

const gateway = new Proxy({} as GatewayCalls, {
  get:
    (_, call: keyof GatewayCalls) =>
    (...args: unknown[]) =>
      new Promise((resolve) => {
        pending.set(++lastId, resolve);
        send({ id: lastId, call, args });
      }),
});

// Ctrl-C signals the whole process group, but the gateway decides when an import ends.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => undefined);
process.on('message', (message: ToReader) => {
  if ('input' in message) return void run(message.input).catch(describeFailure).then(send);
  pending.get(message.id)!(message.result);
  pending.delete(message.id);
});

async function run(input: ReaderInput): Promise<FromReader> {
  process.on('disconnect', () => {
    rmSync(dirname(input.path), { recursive: true, force: true });
    process.kill(process.pid, 'SIGKILL');
  });
  // Makes this process the OOM killer's first choice.
  await writeFile('/proc/self/oom_score_adj', '1000').catch(() => undefined);
  await lowerPriority(process.pid);
  return importUpload(input, gateway, (progress) => send({ progress }));
}

function describeFailure(error: unknown): FromReader {
  if (error instanceof ImportStopped) return { stopped: error.code };
  // A RangeError means that a string or the stack has reached its maximum size.
  if (error instanceof ImportLimitError || error instanceof RangeError) return { stopped: 'too-complex' };
  return error instanceof ImportFileError ? { stopped: 'damaged' } : { failed: String(error) };
}
