import { join } from 'node:path';
import type { UserId } from '../../../events/ids.ts';
import type { Siblings } from '../../../gateway/siblings.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { ClipInput } from '../../../media/clips/encode-clip.ts';
import { clipInterrupted } from '../../../media/clips/errors.ts';
import { Decoder } from '../../../media/decoder.ts';
import { createMediaMemory } from '../../../media/memory.ts';
import { MediaError, variants, type Encoded } from '../../../media/image.ts';
import type { AdmitClip } from '../../../media/save-upload.ts';
import type { Storage } from '../../../media/storage.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { Logger } from '../../../platform/logger.ts';
import type { Metrics } from '../../../platform/metrics.ts';
import type { Random } from '../../../platform/random.ts';
import { repeat } from '../../../platform/repeat.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import { crops, type Caption, type Image, type Purpose } from '../../model/values/image.ts';
import { createTranscoder, type AdmittedClip } from './clips/transcoder.ts';
import { createTranscodes, type PendingClip } from './clips/transcodes.ts';
import { createQuota } from './quota.ts';
import { createUploads } from './uploads.ts';

// Every file is received into a temporary folder, encoded, and stored. A clip can take minutes, so its uploader does not wait:
//
//   1. Its headers are checked, it gets a row in `transcodes`, and the uploader receives its id.
//   2. It is transcoded while this gateway keeps that row alive. If the gateway dies, the uploader is told to send it again.
//   3. It gets a row in `uploads` that cannot be claimed yet, and its files are stored.
//   4. One statement completes that row and deletes the first one.

const progressIntervalMs = 1_000;

export interface IntakePorts {
  readonly database: Database;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly siblings?: Siblings;
}

export interface IntakeSettings {
  /** Where to look for ffmpeg. */
  readonly ffmpeg?: readonly string[] | undefined;
  readonly storageQuotaMb?: number | undefined;
}

export interface UploadSource {
  /** Writes the file to `path`. To accept video and audio as well as images, pass `admitClip` to `saveUpload` or `receiveForm`. */
  send(path: string, admitClip: AdmitClip): Promise<Caption & { readonly purpose: Purpose }>;
  readonly isWaiting?: () => boolean;
}

interface Received {
  readonly id: string;
  readonly owner: UserId;
  readonly folder: string;
  readonly path: string;
  readonly purpose: Purpose;
  readonly caption: Caption;
  readonly clip: (AdmittedClip & { readonly job: ClipInput }) | undefined;
}

/** The methods throw `MediaError` and `MediaStoreUnavailable`. */
export function createIntake(ports: IntakePorts, storage: () => Storage, settings: IntakeSettings, signal?: AbortSignal) {
  const { database, clock, random, logger, metrics } = ports;
  const [uploads, transcodes] = [createUploads(database), createTranscodes(database)];
  const quota = createQuota(database, settings.storageQuotaMb);
  const memory = createMediaMemory(clock, ports.siblings);
  const decoder = new Decoder(clock, memory);
  const stopping = new AbortController();
  const stop = () => stopping.abort();
  signal?.addEventListener('abort', stop, { signal: stopping.signal });
  const transcoder = createTranscoder({ ...ports, memory }, decoder, settings.ffmpeg ?? [], stopping.signal);
  const stopMeasuring = metrics.beforeScrape(async () => metrics.mediaWaiting.set(decoder.waiting));
  const background = new Set<Promise<unknown>>();

  function receive<T>(owner: UserId, source: UploadSource, work: (received: Received) => Promise<T>): Promise<T> {
    return storage().withFolder(async (folder) => {
      const path = join(folder, 'sent');
      let admitted: AdmittedClip | undefined;
      try {
        const { purpose, ...caption } = await source.send(path, async () => void (admitted = await transcoder.admit(owner, folder)));
        if (admitted && purpose !== 'post') throw new MediaError('media-type-unsupported', serverMessage('error.imageUnreadable'));
        const clip = admitted && { ...admitted, job: await admitted.inspect(path) };
        return await work({ id: Buffer.from(random.bytes(16)).toString('hex'), owner, folder, path, purpose, caption, clip });
      } finally {
        await admitted?.release();
      }
    });
  }

  async function store({ id, owner, purpose, folder }: Received, files: Encoded['files'], image?: Image): Promise<void> {
    // Insert the row first, so that a crash cannot leave files that the sweeper does not know about.
    if (!(await uploads.add(id, owner, purpose, files, image, await quota.storedBytesMax(owner)))) throw quota.exceeded();
    try {
      for (const variant of variants) await storage().store.put(`${id}.${variant}`, join(folder, variant));
    } catch (cause) {
      await uploads.discard(id);
      throw cause;
    }
    metrics.mediaBytes.inc(files.original.bytes + files.small.bytes);
  }

  function encode({ path, folder, purpose, clip }: Received, { isWaiting }: UploadSource): Promise<Encoded> {
    return clip ? clip.encode(clip.job) : decoder.encode({ path, folder, crop: crops[purpose] }, isWaiting);
  }

  async function encodeAndStore(received: Received, source: UploadSource): Promise<Image> {
    const { id, caption } = received;
    const stopTimer = metrics.mediaSeconds.startTimer();
    const { files, ...metadata } = await encode(received, source);
    const image = { id, ...metadata, ...caption };
    await store(received, files, image);
    stopTimer();
    return image;
  }

  async function finishClip(received: Received, clip: NonNullable<Received['clip']>): Promise<void> {
    const { id } = received;
    let progress = 0;
    const stopReporting = repeat(ports, { intervalMs: progressIntervalMs, failure: 'could not save the progress of a video' }, async () => {
      if (!(await transcodes.reportProgress(id, progress))) clip.cancel();
    });
    try {
      const { files, ...metadata } = await clip.encode({ ...clip.job, onProgress: (part) => (progress = Number(part.toFixed(2))) });
      await store(received, files);
      if (!(await transcodes.finish({ id, ...metadata }))) await uploads.discard(id);
      metrics.mediaTranscodes.inc({ outcome: 'done' });
    } catch (cause) {
      const error = cause instanceof MediaError ? cause : clipInterrupted(String(cause));
      if (error.cause !== undefined) logger.warn({ error: error.cause }, 'could not process a video or audio file');
      metrics.mediaTranscodes.inc({ outcome: (await transcodes.fail(id, error)) ? error.code : 'canceled' });
      // The storage reports its own failures to `starling status`.
      throw cause;
    } finally {
      await stopReporting();
    }
  }

  return {
    uploads,
    transcodes,
    quota,
    memory,
    acceptsClips: transcoder.isAvailable,
    findFfmpeg: transcoder.findInstallation,
    draw: (svg: string): Promise<Buffer> => decoder.draw(svg),

    /** Resolves once the files are stored. */
    upload: (owner: UserId, source: UploadSource): Promise<Image> => receive(owner, source, (received) => encodeAndStore(received, source)),

    /** Like `upload`, but transcodes a clip in the background. */
    startUpload: (owner: UserId, source: UploadSource): Promise<Image | PendingClip> =>
      new Promise((resolve, reject) => {
        const ended: Promise<unknown> = receive(owner, source, async (received) => {
          const { id, caption, clip } = received;
          if (clip === undefined) return encodeAndStore(received, source);
          if (source.isWaiting?.() === false) throw clipInterrupted();
          const pending = { id, type: clip.job.source.type, caption, progress: 0 };
          background.add(ended);
          await transcodes.add(owner, pending);
          resolve(pending);
          await finishClip(received, clip);
          return pending;
        })
          .then(resolve, reject)
          .finally(() => background.delete(ended));
      }),

    /** Validates a file without storing it. */
    check: (source: UploadSource): Promise<void> =>
      receive('' as UserId, source, async (received) => void (await encode(received, source))),

    async close(): Promise<void> {
      stop();
      stopMeasuring();
      await Promise.all([decoder.close(), ...background]);
    },
  };
}
