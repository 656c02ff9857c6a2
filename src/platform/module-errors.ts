import { execFile } from 'node:child_process';
import { basename } from 'node:path';

/** Describes why a user's module could not be imported, with the line if it is known. `text` is the file's content. */
export async function describeImportError(error: unknown, file: string, text: string): Promise<string> {
  const location = error instanceof SyntaxError ? await locateSyntaxError(file, text) : undefined;
  return `${messageWithLocation(error, file)}${location === undefined ? '' : ` (${location})`}`;
}

/** Node reports the line of a syntax error only when the error terminates a process. */
async function locateSyntaxError(file: string, text: string): Promise<string | undefined> {
  const output = await new Promise<string>((done) => {
    const check = execFile(process.execPath, ['--check', '--input-type=module', '-'], (_, __, stderr) => done(stderr));
    check.stdin!.end(text);
  });
  const line = /^\[stdin\]:(\d+)$/m.exec(output)?.[1];
  return line === undefined ? undefined : `${basename(file)}:${line}`;
}

export function messageWithLocation(error: unknown, file?: string): string {
  const { message = String(error), stack = '' } = (error ?? {}) as Partial<Error>;
  const name = basename(file ?? '');
  const line = stack.split('\n').find((each) => name !== '' && each.includes(name) && /:\d+/.test(each));
  return line === undefined || message.includes(name) ? message : `${message} (${line.trim().replace(/^at /, '')})`;
}
