import { ApiError, authHeaders, token } from '../../../base/api.ts';
import { storedSignal } from '../../../base/storage.ts';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import type { ServerMessage } from '../../../../src/i18n/server-message.ts';
import { sendFile } from './send-image.ts';
import { loadClipLimits } from './upload-limits.ts';

const pollMs = 1_000;
const pollTimeoutMs = 15_000;

/** The uploads that are being transcoded, by file key, so that a reload does not send a large file again. */
const pendingIds = storedSignal<Readonly<Record<string, string | undefined>>>('transcoding', {});
const savePendingId = (key: string, id: string | undefined) => (pendingIds.value = { ...pendingIds.peek(), [key]: id });

type OnProgress = (progress: { readonly state: 'sending' | 'processing'; readonly part: number }) => void;

interface UploadState {
  readonly progress?: number;
  readonly previewUrl?: string;
  readonly error?: ServerMessage & { readonly code: string };
}

/**
 * Uploads a video or audio file, and waits until the server has transcoded it.
 * @throws {ApiError}
 */
export async function sendClip(key: string, file: Blob, signal: AbortSignal, onProgress: OnProgress) {
  const id = pendingIds.peek()[key] ?? (await start(file, signal, onProgress));
  const url = siteUrl(`/media/${id}`);
  const headers = authHeaders(token.peek());
  savePendingId(key, id);
  try {
    for (;;) {
      const { progress, previewUrl, error } = await fetchState(url, headers);
      signal.throwIfAborted();
      if (previewUrl) return { id, previewUrl };
      if (error && !new ApiError(error, error.code).isTransient) throw new ApiError(error, error.code);
      if (progress !== undefined) onProgress({ state: 'processing', part: progress });
      await new Promise((resolve) => setTimeout(resolve, pollMs));
    }
  } finally {
    savePendingId(key, undefined);
    // The user's next video would otherwise wait for this one.
    if (signal.aborted) fetch(url, { method: 'DELETE', headers }).catch(() => undefined);
  }
}

async function start(file: Blob, signal: AbortSignal, onProgress: OnProgress): Promise<string> {
  const limits = await loadClipLimits();
  if (limits === null) throw new ApiError(t('error.clipsDisabled'), 'UNSUPPORTED');
  if (file.size > limits.bytesMax) throw new ApiError(t('error.clipFileTooLarge', { max: limits.bytesMax / 2 ** 20 }), 'TOO_LARGE');
  // Sending a file that was moved or deleted would look like a network error.
  await file
    .slice(0, 1)
    .arrayBuffer()
    .catch(() => Promise.reject(new ApiError(t('media.unreadable'), 'UNREADABLE')));
  return sendFile(file, { signal, onProgress: (part) => onProgress({ state: 'sending', part }) }).catch((error: ApiError) => {
    // The server treats any file that it does not recognize as an image.
    if (error.messageId === 'error.imageUnreadable' || error.messageId === 'error.imageFileTooLarge')
      throw new ApiError(t('error.clipUnsupported'), error.code);
    // Sending a large file to a busy server over and over could use up a data plan, so the user decides when to retry.
    throw error.code === 'OVERLOADED' ? new ApiError(error.message, 'BUSY') : error;
  });
}

/** Returns no fields if the server is unreachable. */
async function fetchState(url: string, headers: HeadersInit): Promise<UploadState> {
  try {
    return (await (await fetch(url, { headers, signal: AbortSignal.timeout(pollTimeoutMs) })).json()) as UploadState;
  } catch {
    return {};
  }
}
