import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';

export function isInteractive(): boolean {
  return process.stdin.isTTY;
}

/** Like the other prompts in this file, this throws when `signal` aborts, for example on Ctrl-C. */
export function askOnTerminal(question: string, signal: AbortSignal): Promise<string> {
  return ask(question, process.stderr, signal);
}

/** Prompts without echoing the input. */
export async function askSecret(question: string, signal: AbortSignal): Promise<string> {
  process.stderr.write(question);
  try {
    return await ask('', new Writable({ write: (_chunk, _encoding, done) => done() }), signal);
  } finally {
    process.stderr.write('\n');
  }
}

/** Returns the first line of standard input, or an empty string if there is none. */
export async function readFirstLine(signal: AbortSignal): Promise<string> {
  const lines = createInterface({ input: process.stdin, signal });
  for await (const line of lines) return line;
  signal.throwIfAborted();
  return '';
}

async function ask(question: string, output: NodeJS.WritableStream, signal: AbortSignal): Promise<string> {
  const lines = createInterface({ input: process.stdin, output, terminal: true, historySize: 0 });
  // While readline is open, Ctrl-C arrives as a key press instead of a signal.
  lines.once('SIGINT', () => process.kill(process.pid, 'SIGINT'));
  // Ctrl-D closes the input.
  const ended = new Promise<string>((resolve) => lines.once('close', () => resolve('')));
  try {
    return await Promise.race([lines.question(question, { signal }), ended]);
  } finally {
    lines.close();
  }
}
