import { siteUrl } from '../../../base/urls.ts';
import { ApiError, clearRejectedToken, token, unreachableError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { imageBytesMax } from './image-limit.ts';
import type { ServerMessage } from '../../../../src/i18n/server-message.ts';

/** When a file input accepts only these types, iOS converts HEIC photos to JPEG. */
export const imageTypes = ['image/jpeg', 'image/png', 'image/webp', 'image/gif', 'image/avif'];

/** Whether a file is video or audio. The pattern excludes types that end in `+xml`, which a browser would render as a document. */
export const isClip = ({ type }: Blob): boolean => /^(video|audio)\/[\w.-]+$/.test(type);

export const tooLarge = t('media.tooLarge');

/** Detects a dead connection. It is long because the server may have a queue of images. */
const idleTimeoutMs = 120_000;

interface UploadOptions {
  readonly purpose?: 'post' | 'avatar' | 'header' | 'logo' | 'cover';
  /** From 0 to 1. */
  readonly onProgress: (part: number) => void;
  readonly signal: AbortSignal;
}

/**
 * Uploads an image without retrying, and returns its id.
 * @throws {ApiError}
 */
export async function sendImage(chosen: Blob, options: UploadOptions): Promise<string> {
  // The composer has usually loaded this module. Most images need no scaling, so they are sent even without it.
  const scaling = await import('./scale-image.ts').catch(() => undefined);
  const file = scaling ? await scaling.scaleImage(chosen) : chosen;
  // Check the size first, so that a long upload does not end in a rejection.
  if (file.size > imageBytesMax) throw new ApiError(tooLarge, 'TOO_LARGE');
  return sendFile(file, options);
}

/**
 * Returns the id of the upload. A video or audio file is not ready yet.
 * @throws {ApiError}
 */
export async function sendFile(file: Blob, { purpose = 'post', onProgress, signal }: UploadOptions): Promise<string> {
  if (signal.aborted) throw unreachableError();
  const requestToken = token.peek();
  const form = new FormData();
  form.append('purpose', purpose);
  form.append('file', file, 'picture');

  // `fetch` does not report upload progress.
  const request = new XMLHttpRequest();
  const abort = () => request.abort();
  let idleTimer = setTimeout(abort, idleTimeoutMs);
  signal.addEventListener('abort', abort);
  request.upload.addEventListener('progress', ({ loaded, total }) => {
    clearTimeout(idleTimer);
    idleTimer = setTimeout(abort, idleTimeoutMs);
    if (total > 0) onProgress(loaded / total);
  });
  request.open('POST', siteUrl('/media') + (isClip(file) ? '?wait=false' : ''));
  request.setRequestHeader('authorization', `Bearer ${requestToken}`);
  request.responseType = 'json';
  request.send(form);
  await new Promise((resolve) => request.addEventListener('loadend', resolve));
  clearTimeout(idleTimer);
  signal.removeEventListener('abort', abort);
  if (request.status === 401) clearRejectedToken(requestToken);
  return idOf(request);
}

function idOf(request: XMLHttpRequest): string {
  const { status } = request;
  const { id, error } = (request.response ?? {}) as { id?: string; error?: ServerMessage & { code: string } };
  if (id !== undefined) return id;
  if (status === 408) throw new ApiError(t('error.timeoutSafeToRetry'), 'OVERLOADED');
  if (error && status === 503) {
    throw new ApiError(error, 'OVERLOADED', Number(request.getResponseHeader('retry-after')) * 1_000 || undefined);
  }
  if (error) throw new ApiError(error, error.code);
  // A proxy has a lower size limit than the server.
  if (status === 413) throw new ApiError(t('media.tooLargeForSite'), 'TOO_LARGE');
  throw unreachableError();
}
