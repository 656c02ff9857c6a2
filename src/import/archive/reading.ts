import { getHeapStatistics } from 'node:v8';
import { limits } from '../../config/limits.ts';
import type { CheckContext } from '../user-index.ts';
import { ImportFileError, ImportLimitError } from '../text/import-file-error.ts';
import type { InputFile } from '../text/input-file.ts';
import { type JsonRecord, type RecordPath, readRecords } from '../text/records.ts';
import { IgnoredParts } from '../columns/ignored.ts';
import type { ColumnContext } from '../columns/marks.ts';

/** Files are streamed, but their posts stay in memory to be sorted and linked. This context enforces a memory budget for them. */
export interface ReadContext extends CheckContext, ColumnContext {
  /**
   * Charges a value to the memory budget, and returns a copy of it.
   * @throws {ImportFileError}
   */
  retain<Value extends object | string>(file: InputFile, value: Value): Value;
}

/** An estimate for the objects and map entries around a value. */
const overheadBytes = 512;

/** Returns the budget in bytes. The import may run in a node that is serving requests, and must not exhaust its heap. */
export function memoryBudget(heapBytesMax: number): number {
  return Math.min(limits.importArchiveMemoryBytesMax, heapBytesMax * limits.importArchiveHeapShareMax);
}

export function createReadContext(
  context: CheckContext,
  bytesMax: number = memoryBudget(getHeapStatistics().heap_size_limit),
): ReadContext {
  let bytes = 0;
  return {
    ...context,
    ignored: new IgnoredParts(),
    retain(file, value) {
      const json = JSON.stringify(value);
      bytes += overheadBytes + 2 * json.length;
      if (bytes > bytesMax)
        throw new ImportLimitError(
          file,
          undefined,
          `the import would need more than ${Math.floor(bytesMax / 2 ** 20)} MiB of memory: import fewer posts at once${bytesMax < limits.importArchiveMemoryBytesMax ? ", or raise the node's --max-old-space-size" : ''}`,
        );
      // The parser builds strings by concatenation. Copying flattens them and frees the pieces.
      return JSON.parse(json) as typeof value;
    },
  };
}

/** @throws {ImportFileError} */
export async function* readAllRecords(files: readonly InputFile[], path: RecordPath, context: CheckContext): AsyncGenerator<JsonRecord> {
  for (const file of files) {
    for await (const { records } of readRecords(file, path)) {
      context.signal.throwIfAborted();
      context.count(records.length);
      yield* records;
    }
  }
}

/**
 * The object in a JSON file, or an empty one if there is no file.
 * @throws {ImportFileError}
 */
export async function readObject(file: InputFile | undefined): Promise<JsonRecord> {
  if (file === undefined) return {};
  let first: JsonRecord | undefined;
  // Read to the end, where the checksum of a compressed file is verified.
  for await (const { records } of readRecords(file, '$')) first ??= records[0];
  if (first === undefined) throw new ImportFileError(file, undefined, 'contains no JSON object: download the archive again');
  return first;
}

/** Counts records that are not imported. Such files are not needed, so damage in them does not stop the import. */
export async function countRecords(files: readonly InputFile[], path: RecordPath, context: CheckContext): Promise<number> {
  let count = 0;
  try {
    for await (const _ of readAllRecords(files, path, context)) count++;
  } catch (error) {
    if (!(error instanceof ImportFileError)) throw error;
  }
  return count;
}
