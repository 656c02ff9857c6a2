import { utimes } from 'node:fs/promises';
import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { createSlots, type Siblings } from '../../../../gateway/siblings.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import { estimateClipBytes } from '../../../../media/clips/clip-memory.ts';
import { encodeClip, type ClipInput } from '../../../../media/clips/encode-clip.ts';
import { clipInterrupted } from '../../../../media/clips/errors.ts';
import { findFfmpeg, type Ffmpeg } from '../../../../media/clips/find-ffmpeg.ts';
import { probe } from '../../../../media/clips/probe.ts';
import { startWatchdog } from '../../../../media/clips/watchdog.ts';
import type { Decoder } from '../../../../media/decoder.ts';
import { MediaError, type Encoded } from '../../../../media/image.ts';
import type { MediaMemory } from '../../../../media/memory.ts';
import { thumbnailPathOf } from '../../../../media/receive.ts';
import { requireSpace } from '../../../../media/save-upload.ts';
import type { Clock } from '../../../../platform/clock.ts';
import { exists } from '../../../../platform/disk/exists.ts';
import type { Logger } from '../../../../platform/logger.ts';
import { repeat } from '../../../../platform/repeat.ts';
import { Semaphore } from '../../../../platform/semaphore.ts';

const queuePollMs = 250;
const touchIntervalMs = 60_000;

interface TranscoderPorts {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly memory: MediaMemory;
  readonly siblings?: Siblings;
}

/** A clip's place in the queue. Its methods throw `MediaError` and `MediaStoreUnavailable`. */
export interface AdmittedClip {
  /** Makes the checks that are fast enough for the uploader to wait for. */
  inspect(path: string): Promise<ClipInput>;
  /** Waits for its turn first. */
  encode(job: ClipInput): Promise<Encoded>;
  cancel(): void;
  /** Gives up the place, and deletes the folder. */
  release(): Promise<void>;
}

/** Limits how many clips a node holds and transcodes at a time. Aborting `stopping` interrupts them all. */
export function createTranscoder(ports: TranscoderPorts, decoder: Decoder, ffmpegPaths: readonly string[], stopping: AbortSignal) {
  const { clock, logger, memory, siblings } = ports;
  const places = createSlots('clips', { all: limits.clipsWaitingMax, each: limits.clipsWaitingPerUserMax }, siblings);
  // One for each user, so that nobody can occupy them all.
  const turns = createSlots('transcoding', { all: limits.transcodesAtOnceMax, each: 1 }, siblings);
  const probes = new Semaphore(1);
  let found: Promise<Ffmpeg | undefined> | undefined;

  /** ffmpeg is examined on first use, which keeps it out of the startup time. */
  function findInstallation(): Promise<Ffmpeg | undefined> {
    return (found ??= findFfmpeg(ffmpegPaths, clock).then(logInstallation, (cause: unknown) => {
      found = undefined;
      throw clipInterrupted(String(cause));
    }));
  }

  function logInstallation(result: Ffmpeg | string): Ffmpeg | undefined {
    if (typeof result === 'string') return void logger.info({ reason: result }, 'video and audio uploads are off');
    const { ffmpeg, sandbox } = result;
    if (sandbox === 'landlock+seccomp') logger.info({ ffmpeg, sandbox }, 'video and audio uploads are on');
    else logger.warn({ ffmpeg, sandbox }, 'ffmpeg runs without its full sandbox, which needs Linux with Landlock and /usr/bin/perl');
    return result;
  }

  async function takeTurn(owner: UserId, signal: AbortSignal): Promise<void> {
    const deadline = clock.monotonicMs() + limits.transcodeMs;
    while ((await turns.take(owner)) !== 'taken') {
      if (clock.monotonicMs() > deadline) throw overloaded();
      await clock.sleep(queuePollMs, signal);
      signal.throwIfAborted();
    }
  }

  async function admit(owner: UserId, folder: string): Promise<AdmittedClip> {
    const installation = await findInstallation();
    if (installation === undefined) throw new MediaError('media-type-unsupported', serverMessage('error.clipsDisabled'));
    const place = await places.take(owner);
    if (place === 'all in use') throw overloaded();
    if (place === 'own in use')
      throw new MediaError('media-too-many-uploads', serverMessage('error.tooManyClips', { max: limits.clipsWaitingPerUserMax }));

    const canceling = new AbortController();
    const cancel = () => canceling.abort(clipInterrupted());
    stopping.addEventListener('abort', cancel);
    if (stopping.aborted) cancel();
    const tools = { installation, clock, memoryBytes: memory.bytesMax, signal: canceling.signal, watchdog: startWatchdog(folder) };
    // The sweeper deletes folders that have not changed for an hour.
    const stopTouching = repeat(ports, { intervalMs: touchIntervalMs, failure: 'could not mark an upload as in use' }, () =>
      utimes(folder, clock.now() / 1_000, clock.now() / 1_000),
    );
    return {
      async inspect(path) {
        const source = await probes.run(() => probe(tools, path));
        memory.check(estimateClipBytes(source));
        const thumbnail = thumbnailPathOf(path);
        return { path, folder, source, poster: (await exists(thumbnail)) ? await decoder.encode({ path: thumbnail, folder }) : undefined };
      },
      async encode(job) {
        await takeTurn(owner, tools.signal);
        try {
          await requireSpace(folder, limits.transcodesAtOnceMax * limits.clipStoredBytesMax);
          const wait = { deadlineMs: clock.monotonicMs() + limits.transcodeMs, signal: tools.signal };
          return await memory.use(estimateClipBytes(job.source), wait, () => encodeClip(tools, decoder, job));
        } finally {
          await turns.free(owner);
        }
      },
      cancel,
      async release() {
        stopping.removeEventListener('abort', cancel);
        await Promise.all([places.free(owner), stopTouching()]);
        await tools.watchdog.close();
      },
    };
  }

  return { admit, findInstallation, isAvailable: (): Promise<boolean> => findInstallation().then(Boolean, () => false) };
}

const overloaded = () => new MediaError('media-unavailable', serverMessage('error.clipsOverloaded'));
