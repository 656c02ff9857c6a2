import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { endWithRunner } from '../test/support/end-with-runner.ts';
import type { LabHost } from './network.ts';

const outputCharsMax = 20_000;
const stopMs = 15_000;

/** A process on a lab host. */
export class LabProcess {
  readonly name: string;
  readonly host: LabHost;
  readonly ended: Promise<number | NodeJS.Signals>;
  outcome: number | NodeJS.Signals | undefined;
  private readonly child: ChildProcessWithoutNullStreams;
  private tail = '';
  private readonly listeners = new Set<() => void>();

  constructor(name: string, host: LabHost, [command = '', ...args]: readonly string[], env: NodeJS.ProcessEnv = {}) {
    this.name = name;
    this.host = host;
    this.child = spawn(command, args, { env: { PATH: process.env['PATH'], HOME: process.env['HOME'], ...env } });
    endWithRunner(this.child);
    for (const stream of [this.child.stdout, this.child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => {
        this.tail = (this.tail + text).slice(-outputCharsMax);
        for (const listener of this.listeners) listener();
      });
    this.child.stdin.on('error', () => undefined);
    this.ended = new Promise((resolve) => {
      this.child.once('error', (cause) => {
        this.tail += String(cause);
        resolve(127);
      });
      this.child.once('close', (code, signal) => resolve(code ?? signal!));
    });
    void this.ended.then((outcome) => {
      this.outcome = outcome;
      for (const listener of this.listeners) listener();
    });
  }

  get pid(): number | undefined {
    return this.child.pid;
  }

  /** The tail of stdout and stderr. */
  get output(): string {
    return this.tail;
  }

  /**
   * Resolves when the output matches.
   * @throws if the process exits or the timeout expires first.
   */
  waitForOutput(pattern: RegExp, withinMs: number): Promise<RegExpExecArray> {
    return new Promise((resolve, reject) => {
      const end = (settle: () => void) => {
        clearTimeout(timer);
        this.listeners.delete(check);
        settle();
      };
      const check = () => {
        const found = pattern.exec(this.tail);
        if (found) end(() => resolve(found));
        else if (this.outcome !== undefined)
          end(() => reject(new Error(`${this.name} exited with ${this.outcome}:\n${this.tail.slice(-2_000)}`)));
      };
      const timer = setTimeout(() => {
        end(() => reject(new Error(`${this.name} did not print ${pattern} within ${withinMs / 1_000} s:\n${this.tail.slice(-2_000)}`)));
      }, withinMs);
      this.listeners.add(check);
      check();
    });
  }

  writeLine(line: string): void {
    this.child.stdin.write(`${line}\n`);
  }

  kill(): void {
    this.child.kill('SIGKILL');
  }

  async stop(): Promise<void> {
    if (this.outcome !== undefined) return;
    this.child.kill('SIGTERM');
    const force = setTimeout(() => this.kill(), stopMs);
    await this.ended;
    clearTimeout(force);
  }
}
