import { signal } from '@preact/signals';
import { ApiError, token } from '../../../base/api.ts';
import { storedSignal } from '../../../base/storage.ts';
import { t } from '../../../base/texts.ts';
import { loadFile, keepOnlyFiles } from './files.ts';
import { isClip, sendImage } from './send-image.ts';

// An image is uploaded as soon as it is attached, and retried until the server accepts or rejects it. Uploads run one at a time, so that a
// dropped connection loses the progress of only one image. Video and audio take minutes, so they have a queue of their own.

/** The error codes for which sending the same file again cannot help. */
const unusableFile = /^media-(type-unsupported|unreadable|too-long|file-too-large)$/;

type Outcome =
  | { readonly state: 'done'; readonly id: string; readonly previewUrl?: string }
  | { readonly state: 'refused'; readonly why: string; readonly isPermanent: boolean };
type Progress = { readonly state: 'sending' | 'processing'; readonly part: number } | { readonly state: 'waiting'; readonly why: string };
export type Upload = Outcome | Progress;

const retryMs = 3_000;

/** These maps are keyed by the file's key. */
const outcomes = storedSignal<Readonly<Record<string, Outcome>>>('uploads', {});
const progress = signal<Readonly<Record<string, Progress>>>({});
const running = new Map<string, { readonly stop: AbortController; readonly ended: Promise<void> }>();
const queues = { images: Promise.resolve(), clips: Promise.resolve() };

// Cancel uploads when the session changes, so that none is sent as the next user.
token.subscribe(() => [...running.keys()].forEach(stopUpload));

export function uploadOf(key: string): Upload {
  return outcomes.value[key] ?? progress.value[key] ?? { state: 'sending', part: 0 };
}

/** Resolves when the upload is accepted, rejected or canceled. Repeated calls share one upload. */
export function upload(key: string): Promise<void> {
  if (!running.has(key) && !outcomes.peek()[key]) {
    const stop = new AbortController();
    const ended = loadFile(key).then((file) => {
      const kind = file && isClip(file) ? 'clips' : 'images';
      return (queues[kind] = queues[kind].then(() => sendWithRetries(key, stop.signal)));
    });
    running.set(key, { stop, ended });
  }
  return running.get(key)?.ended ?? Promise.resolve();
}

export function uploadAgain(key: string): void {
  outcomes.value = filterKeys(outcomes.peek(), (other) => other !== key);
  void upload(key);
}

/** Cancels all unwanted uploads and deletes their files. */
export function keepOnlyUploads(isWanted: (key: string) => boolean): void {
  for (const key of running.keys()) if (!isWanted(key)) stopUpload(key);
  if (!Object.keys(outcomes.peek()).every(isWanted)) outcomes.value = filterKeys(outcomes.peek(), isWanted);
  void keepOnlyFiles(isWanted);
}

async function sendWithRetries(key: string, stopped: AbortSignal): Promise<void> {
  const setProgress = (now: Progress) => (progress.value = { ...progress.peek(), [key]: now });
  const end = (outcome: Outcome) => {
    outcomes.value = { ...outcomes.peek(), [key]: outcome };
    stopUpload(key);
  };
  const file = await loadFile(key);
  while (!stopped.aborted) {
    try {
      if (!file) throw new ApiError(t('media.unreadable'), 'UNREADABLE');
      const sent = isClip(file)
        ? await (await import('./send-clip.ts')).sendClip(key, file, stopped, setProgress)
        : { id: await sendImage(file, { signal: stopped, onProgress: (part) => setProgress({ state: 'sending', part }) }) };
      end({ state: 'done', ...sent });
    } catch (error) {
      if (stopped.aborted) return;
      const { code, isTransient, message: why, retryAfterMs = retryMs } = error as ApiError;
      if (!isTransient) return end({ state: 'refused', why, isPermanent: unusableFile.test(code) });
      setProgress({ state: 'waiting', why });
      await new Promise((resolve) => setTimeout(resolve, retryAfterMs));
    }
  }
}

function stopUpload(key: string): void {
  running.get(key)?.stop.abort();
  running.delete(key);
  progress.value = filterKeys(progress.peek(), (other) => other !== key);
}

function filterKeys<T>(all: Readonly<Record<string, T>>, isWanted: (key: string) => boolean): Record<string, T> {
  return Object.fromEntries(Object.entries(all).filter(([key]) => isWanted(key)));
}
