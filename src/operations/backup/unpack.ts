import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { extract as extractTar } from 'tar';
import type { OperationContext } from '../runtime/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { decompress } from './decompress.ts';
import { damagedBackupError } from './manifest.ts';

const chunkBytes = 1024 * 1024;
const carefulChunkBytes = 64;

interface UnpackOptions {
  /** Matches the entries at the end of the archive that a restore can do without. */
  readonly isOptional?: (name: string) => boolean;
  readonly skipOptional?: boolean;
  readonly operation?: OperationContext | undefined;
}

interface Outcome {
  unknown?: string;
  failure?: NodeJS.ErrnoException;
  hasReachedOptional: boolean;
  /** The start of the chunk that failed. */
  offset: number;
}

/**
 * Unpacks into an empty folder. The archive may contain only regular files with known names. Optional files may end up incomplete or
 * missing, so the caller must check them.
 * @throws {OperationFailed}
 */
export async function unpack(file: string, folder: string, isKnown: (name: string) => boolean, options: UnpackOptions = {}): Promise<void> {
  let outcome = await extract(file, folder, { isKnown, ...options });
  // zlib discards the output of a chunk that fails, which may include intact files before the damage.
  if (outcome.failure?.code?.startsWith('Z_') && !outcome.hasReachedOptional)
    outcome = await extract(file, folder, { isKnown, ...options }, outcome.offset);
  options.operation?.signal.throwIfAborted();
  if (outcome.failure && !outcome.hasReachedOptional) throw explain(outcome.failure, file, folder);
  if (outcome.unknown !== undefined) throw damagedBackupError(`it contains an unexpected entry, ${JSON.stringify(outcome.unknown)}`);
}

async function extract(
  file: string,
  folder: string,
  { isKnown, isOptional, skipOptional, operation }: UnpackOptions & { readonly isKnown: (name: string) => boolean },
  carefulFrom = Infinity,
): Promise<Outcome> {
  const outcome: Outcome = { hasReachedOptional: false, offset: 0 };

  async function* read(): AsyncIterable<Buffer> {
    const { size } = await stat(file);
    for await (const chunk of createReadStream(file, { highWaterMark: chunkBytes }) as AsyncIterable<Buffer>) {
      const step = outcome.offset + chunk.length > carefulFrom ? carefulChunkBytes : chunk.length;
      for (let start = 0; start < chunk.length; start += step) yield chunk.subarray(start, start + step);
      outcome.offset += chunk.length;
      operation?.signal.throwIfAborted();
      operation?.report({ phase: 'unpacking the backup', done: outcome.offset, total: size, unit: 'bytes' });
    }
  }

  const blocks = decompress(read());
  try {
    await extractTar({
      // tar closes its input at the end-of-archive marker, which comes before gzip's checksum.
      input: { [Symbol.asyncIterator]: () => ({ next: () => blocks.next() }) },
      cwd: folder,
      strict: true,
      // With one file at a time, every file before a failure is complete.
      jobs: 1,
      // A second layer of compression would multiply the limit on expansion.
      maxDecompressionRatio: 0,
      filter(path, { type }) {
        if (type === 'File' && isOptional?.(path)) {
          outcome.hasReachedOptional = true;
          return !skipOptional;
        }
        if (type === 'File' && isKnown(path)) return true;
        outcome.unknown ??= path;
        return false;
      },
    });
    while (!(await blocks.next()).done);
  } catch (cause) {
    outcome.failure = cause as Error;
    await blocks.return(undefined);
  }
  return outcome;
}

function explain(cause: NodeJS.ErrnoException, file: string, folder: string): OperationFailed {
  const { code, message } = cause;
  if (code === 'ENOENT') return new OperationFailed('NO_SUCH_FILE', `${file}: no such file`, { cause });
  if (code === 'EACCES') return new OperationFailed('NO_PERMISSION', `${file}: permission denied`, { cause });
  if (code === 'ENOSPC')
    return new OperationFailed('DISK_FULL', `the disk is full at ${folder}: free some space and restore again`, { cause });
  return damagedBackupError(`it cannot be unpacked (${message})`, cause);
}
