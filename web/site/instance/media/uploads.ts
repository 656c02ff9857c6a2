import { signal } from '@preact/signals';
import { ApiError, token } from '../../../base/api.ts';
import { stored } from '../../../base/storage.ts';
import { t } from '../../../base/texts.ts';
import { fileOf, keepOnlyFiles } from './files.ts';
import { sendPicture } from './send-picture.ts';

// A picture is sent as soon as it is chosen, and again until the server takes or refuses it.
// One at a time: on a slow line, a break then costs a part of one picture, and not of four.

type Outcome = { readonly state: 'done'; readonly id: string } | { readonly state: 'refused'; readonly why: string };
type Progress = { readonly state: 'sending'; readonly part: number } | { readonly state: 'waiting'; readonly why: string };
export type Upload = Outcome | Progress;

const retryMs = 3_000;

/** All by the key of the file. */
const outcomes = stored<Readonly<Record<string, Outcome>>>('uploads', {});
const progress = signal<Readonly<Record<string, Progress>>>({});
const running = new Map<string, { readonly stop: AbortController; readonly ended: Promise<void> }>();
let last = Promise.resolve();

// Nothing is sent in the name of the next one who logs in.
token.subscribe(() => [...running.keys()].forEach(stopUpload));

export function uploadOf(key: string): Upload {
  return outcomes.value[key] ?? progress.value[key] ?? { state: 'sending', part: 0 };
}

/** Ends when it is taken, refused or stopped. Asking twice sends it once. */
export function upload(key: string): Promise<void> {
  if (!running.has(key) && !outcomes.peek()[key]) {
    const stop = new AbortController();
    last = last.then(() => sendWithRetries(key, stop.signal));
    running.set(key, { stop, ended: last });
  }
  return running.get(key)?.ended ?? Promise.resolve();
}

export function uploadAgain(key: string): void {
  outcomes.value = only(outcomes.peek(), (other) => other !== key);
  void upload(key);
}

/** All others are stopped and forgotten, with their files. */
export function keepOnlyUploads(isWanted: (key: string) => boolean): void {
  for (const key of running.keys()) if (!isWanted(key)) stopUpload(key);
  if (!Object.keys(outcomes.peek()).every(isWanted)) outcomes.value = only(outcomes.peek(), isWanted);
  void keepOnlyFiles(isWanted);
}

async function sendWithRetries(key: string, stopped: AbortSignal): Promise<void> {
  const tell = (now: Progress) => (progress.value = { ...progress.peek(), [key]: now });
  const end = (outcome: Outcome) => {
    outcomes.value = { ...outcomes.peek(), [key]: outcome };
    stopUpload(key);
  };
  const file = await fileOf(key);
  while (!stopped.aborted) {
    try {
      if (!file) throw new ApiError(t('media.unreadable'), 'UNREADABLE');
      end({ state: 'done', id: await sendPicture(file, { signal: stopped, onProgress: (part) => tell({ state: 'sending', part }) }) });
    } catch (error) {
      if (stopped.aborted) return;
      const { isTransient, message: why, retryAfterMs = retryMs } = error as ApiError;
      if (!isTransient) return end({ state: 'refused', why });
      tell({ state: 'waiting', why });
      await new Promise((resolve) => setTimeout(resolve, retryAfterMs));
    }
  }
}

function stopUpload(key: string): void {
  running.get(key)?.stop.abort();
  running.delete(key);
  progress.value = only(progress.peek(), (other) => other !== key);
}

function only<T>(all: Readonly<Record<string, T>>, isWanted: (key: string) => boolean): Record<string, T> {
  return Object.fromEntries(Object.entries(all).filter(([key]) => isWanted(key)));
}
