import { fork, type ChildProcess } from 'node:child_process';
import type { Clock } from '../platform/clock.ts';
import { limits } from '../config/limits.ts';
import { serverMessage, type ServerMessage } from '../i18n/server-message.ts';
import { Semaphore } from '../platform/semaphore.ts';
import { MediaError, type Crop, type Encoded, type MediaErrorCode, type Size } from './image.ts';

/** The build output of `decoder-process.ts`. */
const program = new URL('../../dist/bundle/decoder.js', import.meta.url);

/** The process is stopped after this much idle time, to free its memory. */
const idleMs = 60_000;

export interface Job {
  /** The uploaded file. */
  readonly path: string;
  /** The output directory for the files `original` and `small`. */
  readonly folder: string;
  readonly crop?: Crop | undefined;
  /** Replaces `limits.mediaPixelsPerByteMax`. */
  readonly pixelsPerByteMax?: number;
  /** First draws this blurhash into `path`. */
  readonly placeholder?: Size & { readonly blurhash: string };
}
export interface Drawing {
  readonly svg: string;
}
/** The result of a `Drawing` is a PNG in base64. */
export type Outcome<Result = Encoded | string> =
  | { readonly encoded: Result }
  | { readonly rejected: MediaErrorCode; readonly message?: ServerMessage }
  | { readonly failed: string };

/** Decodes untrusted files one at a time in a child process, so that a crash fails only one upload. */
export class Decoder {
  readonly #clock: Clock;
  readonly #semaphore = new Semaphore(1);
  #child: ChildProcess | undefined;
  #cancelKill: (() => void) | undefined;
  #stderrTail = '';
  #closed = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The number of queued and running jobs. */
  get waiting(): number {
    return this.#semaphore.size;
  }

  /**
   * `isWanted` is checked just before the job starts.
   * @throws {MediaError}
   */
  encode(job: Job, isWanted = () => true): Promise<Encoded> {
    return this.#enqueue(job, isWanted);
  }

  /**
   * Returns a PNG. The SVG is trusted, so it must not contain anything that a user wrote.
   * @throws {MediaError}
   */
  async draw(svg: string): Promise<Buffer> {
    return Buffer.from(await this.#enqueue<string>({ svg }, () => true), 'base64');
  }

  async #enqueue<Result>(job: Job | Drawing, isWanted: () => boolean): Promise<Result> {
    if (this.waiting >= limits.mediaWaitingMax) throw new MediaError('media-unavailable', serverMessage('error.mediaOverloaded'));
    const outcome = await this.#semaphore.run<Outcome<Result>>(async () =>
      isWanted() && !this.#closed ? this.#runJob(job) : { rejected: 'media-unavailable' },
    );
    if ('encoded' in outcome) return outcome.encoded;
    if ('rejected' in outcome) throw new MediaError(outcome.rejected, outcome.message);
    throw new MediaError('media-unavailable', serverMessage('error.imageProcessingFailed'), { cause: outcome.failed });
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#kill();
    await this.#semaphore.run(async () => this.#cancelKill?.());
  }

  #runJob<Result>(job: Job | Drawing): Promise<Outcome<Result>> {
    const child = (this.#child ??= this.#start());
    this.#killAfter(limits.mediaDecodeMs);
    return new Promise((resolve) => {
      const finish = (outcome: Outcome<Result>) => {
        child.off('message', finish).off('close', fail).off('error', fail);
        this.#killAfter(idleMs);
        resolve(outcome);
      };
      const fail = (cause: Error | number | null) => {
        this.#kill();
        finish({ failed: `the decoder exited (${String(cause ?? child.signalCode)}) ${this.#stderrTail}`.trim() });
      };
      child.on('message', finish).on('close', fail).on('error', fail);
      if (child.connected) child.send(job);
    });
  }

  #start(): ChildProcess {
    // The child does not inherit our environment, which contains secrets. With multiple arenas, glibc would retain much of the freed
    // memory.
    const child = fork(program, { execArgv: [], env: { MALLOC_ARENA_MAX: '1' }, stdio: ['ignore', 'ignore', 'pipe', 'ipc'] });
    const clearChild = () => {
      if (this.#child === child) this.#child = undefined;
    };
    this.#stderrTail = '';
    child.stderr?.on('data', (chunk: Buffer) => (this.#stderrTail = (this.#stderrTail + chunk.toString()).slice(-2_000)));
    return child.on('exit', clearChild).on('error', clearChild);
  }

  #killAfter(ms: number): void {
    this.#cancelKill?.();
    this.#cancelKill = this.#clock.after(ms, () => this.#kill());
  }

  #kill(): void {
    this.#child?.kill('SIGKILL');
    this.#child = undefined;
  }
}
