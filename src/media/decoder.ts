import { fork, type ChildProcess } from 'node:child_process';
import type { Clock } from '../platform/clock.ts';
import { limits } from '../config/limits.ts';
import { serverMessage, type ServerMessage } from '../i18n/server-message.ts';
import { Semaphore } from '../platform/semaphore.ts';
import { MediaError, type Crop, type Encoded, type MediaErrorCode, type Size } from './image.ts';
import { createMediaMemory, type MediaMemory } from './memory.ts';

/** The build output of `decoder-process.ts`. */
const program = new URL('../../dist/bundle/decoder.js', import.meta.url);

/** The process is stopped after this much idle time, to free its memory. */
const idleMs = 60_000;

export interface ImageInput {
  /** The uploaded file. */
  readonly path: string;
  /** The output directory for the files `original` and `small`. */
  readonly folder: string;
  readonly crop?: Crop | undefined;
  /** Replaces `limits.mediaPixelsPerByteMax`. */
  readonly pixelsPerByteMax?: number;
  /** First draws this blurhash into `path`. */
  readonly placeholder?: Size & { readonly blurhash: string };
  /** The caller has reserved enough memory. */
  readonly hasMemory?: boolean;
}
export interface Drawing {
  readonly svg: string;
}
export interface Request {
  readonly task: ImageInput | Drawing | { readonly measure: ImageInput };
  /** The process gives up if it grows by more. */
  readonly bytesMax: number;
}
export interface Reply<Result = unknown> {
  readonly outcome: Outcome<Result>;
  /** The process holds too much memory to be used again. */
  readonly isSpent: boolean;
}
/** The result of a `Drawing` is a PNG in base64, and that of a measurement a number of bytes. */
export type Outcome<Result = Encoded | string | number> =
  | { readonly encoded: Result }
  | { readonly rejected: MediaErrorCode; readonly message?: ServerMessage }
  | { readonly failed: string };

/** Decodes untrusted files one at a time in a child process, so that a crash fails only one upload. */
export class Decoder {
  readonly #clock: Clock;
  readonly #memory: MediaMemory;
  readonly #semaphore = new Semaphore(1);
  #child: ChildProcess | undefined;
  #cancelKill: (() => void) | undefined;
  #stderrTail = '';
  readonly #closing = new AbortController();

  constructor(clock: Clock, memory = createMediaMemory(clock)) {
    this.#clock = clock;
    this.#memory = memory;
  }

  /** The number of queued and running requests. */
  get waiting(): number {
    return this.#semaphore.size;
  }

  /**
   * `isWanted` is checked just before the work starts.
   * @throws {MediaError}
   */
  encode(input: ImageInput, isWanted = () => true): Promise<Encoded> {
    const wait = { deadlineMs: this.#clock.monotonicMs() + limits.mediaMemoryWaitMs, signal: this.#closing.signal };
    return this.#enqueue(async () => {
      const decode = () => this.#run<Encoded>(input, isWanted);
      // A placeholder is small, and has no file yet.
      if (input.hasMemory || input.placeholder) return decode();
      return this.#memory.use(await this.#run<number>({ measure: input }, isWanted), wait, decode);
    });
  }

  /**
   * Returns a PNG. The SVG is trusted, so it must not contain anything that a user wrote.
   * @throws {MediaError}
   */
  async draw(svg: string): Promise<Buffer> {
    return Buffer.from(await this.#enqueue(() => this.#run<string>({ svg }, () => true)), 'base64');
  }

  async #enqueue<Result>(work: () => Promise<Result>): Promise<Result> {
    if (this.waiting >= limits.mediaWaitingMax) throw new MediaError('media-unavailable', serverMessage('error.mediaOverloaded'));
    return this.#semaphore.run(work);
  }

  async #run<Result>(task: Request['task'], isWanted: () => boolean): Promise<Result> {
    if (!isWanted() || this.#closing.signal.aborted) throw new MediaError('media-unavailable');
    const outcome = await this.#send<Result>(task);
    if ('encoded' in outcome) return outcome.encoded;
    if ('rejected' in outcome) throw new MediaError(outcome.rejected, outcome.message);
    throw new MediaError('media-unavailable', serverMessage('error.imageProcessingFailed'), { cause: outcome.failed });
  }

  async close(): Promise<void> {
    this.#closing.abort(new MediaError('media-unavailable'));
    this.#kill();
    await this.#semaphore.run(async () => this.#cancelKill?.());
  }

  #send<Result>(task: Request['task']): Promise<Outcome<Result>> {
    const child = (this.#child ??= this.#start());
    this.#killAfter(limits.mediaDecodeMs);
    return new Promise((resolve) => {
      const finish = ({ outcome, isSpent }: Reply<Result>) => {
        child.off('message', finish).off('close', fail).off('error', fail);
        if (isSpent) this.#kill();
        this.#killAfter(idleMs);
        resolve(outcome);
      };
      const fail = (cause: Error | number | null) =>
        finish({
          outcome: { failed: `the decoder exited (${String(cause ?? child.signalCode)}) ${this.#stderrTail}`.trim() },
          isSpent: true,
        });
      child.on('message', finish).on('close', fail).on('error', fail);
      if (child.connected) child.send({ task, bytesMax: this.#memory.bytesMax } satisfies Request);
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
