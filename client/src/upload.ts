import type { ClientContext } from './context.ts';
import { fetchJson } from './http.ts';
import { defaultUploadTimeoutMs, uploadBytesPerTimeout, uploadPollMs } from './limits.ts';
import { withRetries } from './retry.ts';
import type { UploadOptions, UploadedImage } from './types.ts';
import { sleep } from './signals.ts';

type UploadState = UploadedImage | { readonly id: string; readonly progress: number };

/** An upload is safe to retry, because the server deletes unused images. */
export async function upload(context: ClientContext, image: Blob, options: UploadOptions = {}): Promise<UploadedImage> {
  if (!(image instanceof Blob)) throw new TypeError('The image must be a File or a Blob. Convert bytes with new Blob([bytes]).');
  const { description, purpose, focus, timeoutMs = defaultUploadTimeoutMs * Math.max(1, image.size / uploadBytesPerTimeout) } = options;
  const body = new FormData();
  if (description) body.set('description', description);
  if (purpose) body.set('purpose', purpose);
  if (focus) body.set('focus', `${focus.x},${focus.y}`);
  body.set('file', image);
  const url = new URL('media', context.url).href;
  let state = await withRetries(context, { ...options, timeoutMs }, (headers, signal) =>
    fetchJson<UploadState>(`${url}?wait=false`, { method: 'POST', headers, body, signal }, 'id'),
  );
  const stateUrl = `${url}/${state.id}`;
  while ('progress' in state) {
    options.onProgress?.(state.progress);
    await sleep(uploadPollMs, [options.signal, ...context.closed]);
    state = await withRetries(context, options, (headers, signal) => fetchJson<UploadState>(stateUrl, { headers, signal }, 'id'));
  }
  return state;
}
