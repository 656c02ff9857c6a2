import type { ClientContext } from './context.ts';
import { fetchJson } from './http.ts';
import { defaultUploadTimeoutMs } from './limits.ts';
import { withRetries } from './retry.ts';
import type { UploadOptions, UploadedImage } from './types.ts';

/** An upload is safe to retry, because the server deletes unused images. */
export async function upload(context: ClientContext, image: Blob, options: UploadOptions = {}): Promise<UploadedImage> {
  if (!(image instanceof Blob)) throw new TypeError('The image must be a File or a Blob. Convert bytes with new Blob([bytes]).');
  const { description, purpose, focus, timeoutMs = defaultUploadTimeoutMs } = options;
  const body = new FormData();
  if (description) body.set('description', description);
  if (purpose) body.set('purpose', purpose);
  if (focus) body.set('focus', `${focus.x},${focus.y}`);
  body.set('file', image);
  const url = new URL('media', context.url).href;
  return withRetries(context, { ...options, timeoutMs }, (headers, signal) =>
    fetchJson<UploadedImage>(url, { method: 'POST', headers, body, signal }, 'id'),
  );
}
