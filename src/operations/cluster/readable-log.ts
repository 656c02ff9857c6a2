import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { isRecord, parseRecord } from '../../platform/json.ts';
import type { ClusterOutput } from './output.ts';

/** A line for people: our JSON becomes time, level (of warnings and errors) and message. Other lines stay as they are. */
export function readableLine(line: string): string {
  const entry = parse(line);
  if (entry === undefined) return line;
  const { level, time, msg, ...fields } = entry;
  const more = Object.entries(fields).map(([name, value]) => `${name}=${brief(value)}`);
  const word = level >= 50 ? 'ERROR ' : level >= 40 ? 'WARN ' : '';
  return [`${time.slice(11, 23)} ${word}${msg}`, ...more].join(' ');
}

/** Shows the lines of a process, each after its name. */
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

/** Of an error only the message. The JSON has its stack. */
function brief(value: unknown): string {
  if (isRecord(value) && 'message' in value) return JSON.stringify(value['message']);
  return typeof value === 'string' && /^[\w./:@-]+$/.test(value) ? value : JSON.stringify(value);
}
