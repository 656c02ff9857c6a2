import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { onTestFinished } from 'vitest';
import { endWithRunner } from './end-with-runner.ts';
import { neutralEnvironment } from './neutral-environment.ts';

export interface CodeBlock {
  /** The last line of text before the block. */
  readonly introduction: string;
  readonly language: string;
  readonly code: string;
}

export function codeBlocksOf(markdown: string): CodeBlock[] {
  return [...markdown.matchAll(/^ *```(\w+)\n(.*?)^ *```$/gms)].map((match) => ({
    introduction: markdown.slice(0, match.index).trimEnd().split('\n').at(-1)!,
    language: match[1]!,
    code: match[2]!,
  }));
}

/** Finds the shell block that contains `text`, and the output that the next block shows for it. */
export function findExample(markdown: string, text: string): { command: string; output: string } {
  const blocks = codeBlocksOf(markdown);
  const index = blocks.findIndex(({ language, code }) => language === 'sh' && code.includes(text));
  if (index < 0) throw new Error(`The page has no command that contains "${text}".`);
  return { command: blocks[index]!.code, output: blocks[index + 1]?.code.trim() ?? '' };
}

interface ShellOptions {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
}

/** Runs a shell block and returns its standard output. Rejects if any of its commands fails. */
export function runShell(script: string, { cwd, env }: ShellOptions = {}): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = execFile('sh', ['-ec', script], { cwd, env: { ...neutralEnvironment(), ...env } }, (error, stdout) =>
      error ? reject(new Error(`${error.message}\n${stdout}`)) : resolve(stdout.trim()),
    );
    endWithRunner(child);
  });
}

/** Starts a single long-running command, which is killed when the test ends. */
export function startCommand(command: string, { cwd, env }: ShellOptions = {}) {
  const child = spawn('sh', ['-c', `exec env ${command}`], { cwd, env: { ...neutralEnvironment(), ...env } });
  endWithRunner(child);
  const closed = once(child, 'close');
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text: string) => (output += text));
  async function kill(): Promise<void> {
    child.kill('SIGKILL');
    await closed;
  }
  onTestFinished(kill);
  return { output: () => output, kill };
}

/** Converts documented output to a pattern in which `…` matches any text, and numbers and spacing may differ. */
export function outputPattern(output: string): RegExp {
  const escaped = output.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  return new RegExp(
    escaped
      .replaceAll(/\s*…\s*/g, '.*')
      .replaceAll(/\d+(,\d{3})*(\\\.\d+)?/g, '[\\d.,]+')
      .replaceAll(/ +/g, ' +'),
    's',
  );
}
