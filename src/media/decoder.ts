import { fork } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import type { Clock } from '../platform/clock.ts';
import { limits } from '../config/limits.ts';
import { Semaphore } from '../platform/semaphore.ts';
import { MediaRefused } from './picture.ts';
import type { Encoded, RefusalCode, Size } from './picture.ts';

/** Where the build puts `decoder-process.ts`. */
const program = new URL('../../dist/bundle/decoder.js', import.meta.url);

/** After this time without work the process ends, and its memory is free again. */
const idleMs = 60_000;

export interface Job {
  /** The file as it was sent. */
  readonly path: string;
  /** Gets the files `original` and `small`. */
  readonly folder: string;
  /** For a still picture of exactly this size. */
  readonly crop?: Size | undefined;
}
export type Outcome =
  | { readonly encoded: Encoded }
  | { readonly refused: RefusalCode; readonly message?: string }
  | { readonly failed: string };

/** Reads files of strangers in a process of its own, one at a time: a crash there costs one picture. */
export class Decoder {
  readonly #clock: Clock;
  readonly #turns = new Semaphore(1);
  #child: ChildProcess | undefined;
  #cancelEnd: (() => void) | undefined;
  #lastWords = '';
  #closed = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Pictures that wait, with the one at work. */
  get waiting(): number {
    return this.#turns.size;
  }

  /** `isWanted` is asked when its turn has come. @throws {MediaRefused} */
  async encode(job: Job, isWanted = () => true): Promise<Encoded> {
    if (this.waiting >= limits.mediaWaitingMax) throw new MediaRefused('media-unavailable', 'Too many pictures are waiting. Try again.');
    const outcome = await this.#turns.run<Outcome>(async () =>
      isWanted() && !this.#closed ? this.#ask(job) : { refused: 'media-unavailable' },
    );
    if ('encoded' in outcome) return outcome.encoded;
    if ('refused' in outcome) throw new MediaRefused(outcome.refused, outcome.message);
    throw new MediaRefused('media-unavailable', 'This picture could not be finished. Try again.', { cause: outcome.failed });
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#end();
    await this.#turns.run(async () => this.#cancelEnd?.());
  }

  #ask(job: Job): Promise<Outcome> {
    const child = (this.#child ??= this.#start());
    this.#endAfter(limits.mediaDecodeMs);
    return new Promise((resolve) => {
      const answer = (outcome: Outcome) => {
        child.off('message', answer).off('close', fail).off('error', fail);
        this.#endAfter(idleMs);
        resolve(outcome);
      };
      const fail = (why: Error | number | null) => {
        this.#end();
        answer({ failed: `the decoder ended (${String(why ?? child.signalCode)}) ${this.#lastWords}`.trim() });
      };
      child.on('message', answer).on('close', fail).on('error', fail);
      if (child.connected) child.send(job);
    });
  }

  #start(): ChildProcess {
    // It gets none of our settings, which hold passwords. With more arenas glibc keeps much of what is freed.
    const child = fork(program, { execArgv: [], env: { MALLOC_ARENA_MAX: '1' }, stdio: ['ignore', 'ignore', 'pipe', 'ipc'] });
    const forget = () => {
      if (this.#child === child) this.#child = undefined;
    };
    this.#lastWords = '';
    child.stderr?.on('data', (words: Buffer) => (this.#lastWords = (this.#lastWords + words.toString()).slice(-2_000)));
    return child.on('exit', forget).on('error', forget);
  }

  #endAfter(ms: number): void {
    this.#cancelEnd?.();
    this.#cancelEnd = this.#clock.after(ms, () => this.#end());
  }

  #end(): void {
    this.#child?.kill('SIGKILL');
    this.#child = undefined;
  }
}
