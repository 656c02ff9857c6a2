import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { isRecord, parseRecord } from '../../platform/json.ts';
import type { ClusterOutput } from './output.ts';

/** Formats a JSON log record as its time, level (for warnings and errors) and message. Other lines are returned unchanged. */
export function readableLine(line: string): string {
  const entry = parse(line);
  if (entry === undefined) return line;
  const { level, time, msg, ...fields } = entry;
  const more = Object.entries(fields).map(([name, value]) => `${name}=${formatValue(value)}`);
  const levelLabel = level >= 50 ? 'ERROR ' : level >= 40 ? 'WARN ' : '';
  return [`${time.slice(11, 23)} ${levelLabel}${msg}`, ...more].join(' ');
}

/** Prints the output of a process, prefixed with its name. */
export function showLines(
  stream: Readable,
  from: { readonly name: string; readonly shows?: (line: string) => boolean },
  output: ClusterOutput,
): void {
  const prefix = output.dim(from.name.padEnd(14));
  createInterface({ input: stream }).on('line', (line) => {
    if (line.trim() !== '' && (from.shows?.(line) ?? true)) output.print(`${prefix} ${readableLine(line)}`);
  });
}

interface Entry {
  readonly level: number;
  readonly time: string;
  readonly msg: string;
  readonly [field: string]: unknown;
}

function parse(line: string): Entry | undefined {
  const value = parseRecord(line);
  const isEntry = typeof value?.['level'] === 'number' && typeof value['time'] === 'string' && typeof value['msg'] === 'string';
  return isEntry ? (value as unknown as Entry) : undefined;
}

/** Errors are reduced to their message, without the stack. */
function formatValue(value: unknown): string {
  if (isRecord(value) && 'message' in value) return JSON.stringify(value['message']);
  return typeof value === 'string' && /^[\w./:@-]+$/.test(value) ? value : JSON.stringify(value);
}
