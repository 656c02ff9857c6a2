import { limits } from '../config/limits.ts';
import { serverMessage } from '../i18n/server-message.ts';
import type { Clock } from '../platform/clock.ts';
import { availableMemory } from '../platform/machine-memory.ts';
import { MediaError } from './image.ts';

// If a container runs out of memory, the kernel may kill all its processes, not only the decoder. Every decoding therefore first reserves
// what its file's header says that it will need.

export interface MediaMemory {
  /** What all decoders and ffmpeg processes may use together. */
  readonly bytesMax: number;
  /** @throws {MediaError} if that much will never be available. */
  check(bytes: number): void;
  /**
   * Runs `work` once that much is free. Smaller tasks may pass a waiting one.
   * @throws {MediaError}
   */
  use<Result>(bytes: number, wait: Wait, work: () => Promise<Result>): Promise<Result>;
}

interface Wait {
  /** By the monotonic clock. */
  readonly deadlineMs: number;
  readonly signal?: AbortSignal | undefined;
}

/** The part of a gateway's `Siblings` that keeps a counter in one of a node's processes. */
interface Processes {
  inFirst<Input, Result>(name: string, work: (input: Input) => Result): (input: Input) => Promise<Result>;
}

const oneProcess: Processes = { inFirst: (_, work) => async (input) => work(input) };

const pollMs = 250;

/** Uploads, imports and remote files have their own decoders, but share the machine. */
let reservedBytes = 0;

/** The rest is for the node, its caches and the embedded PostgreSQL. */
export function mediaMemoryBytes(machineBytes = availableMemory()): number {
  return Math.max(limits.mediaMemoryBytesMin, Math.floor(((machineBytes - limits.mediaMemorySparedBytes) * 2) / 3));
}

export function createMediaMemory(clock: Clock, siblings = oneProcess, bytesMax = mediaMemoryBytes()): MediaMemory {
  const reserve = siblings.inFirst('reserve memory for media', (bytes: number) => {
    const fits = reservedBytes + bytes <= bytesMax;
    if (fits) reservedBytes += bytes;
    return fits;
  });
  const release = siblings.inFirst('release memory for media', (bytes: number) => void (reservedBytes -= bytes));

  function check(bytes: number): void {
    if (bytes > bytesMax) throw needsTooMuchMemory();
  }

  return {
    bytesMax,
    check,
    async use(bytes, { deadlineMs, signal }, work) {
      check(bytes);
      while (!(await reserve(bytes))) {
        if (clock.monotonicMs() > deadlineMs) throw new MediaError('media-unavailable', serverMessage('error.mediaOverloaded'));
        await clock.sleep(pollMs, signal);
        signal?.throwIfAborted();
      }
      try {
        return await work();
      } finally {
        // This fails only if the first process has exited, in which case the reservations are gone too.
        await release(bytes).catch(() => undefined);
      }
    },
  };
}

export const needsTooMuchMemory = () => new MediaError('media-too-large', serverMessage('error.mediaNeedsMemory'));
