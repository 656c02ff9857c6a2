import { signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { execute, token } from '../../../base/api.ts';
import { uploadLimitsQuery } from './operations.generated.ts';

interface ClipLimits {
  readonly mimeTypes: readonly string[];
  readonly bytesMax: number;
  readonly videoMinutesMax: number;
}

/** The limits for video and audio. Null if the site accepts neither, and undefined until that is known. */
const clipLimits = signal<ClipLimits | null | undefined>(undefined);

/** Only users who are logged in can upload, so nothing is requested for visitors. */
export function useClipLimits(): ClipLimits | null | undefined {
  useEffect(() => {
    if (clipLimits.peek() === undefined && token.peek() !== null) loadClipLimits().catch(() => undefined);
  }, []);
  return clipLimits.value;
}

/** @throws {ApiError} */
export async function loadClipLimits(): Promise<ClipLimits | null> {
  const { video, audio } = (await execute(uploadLimitsQuery)).uploadLimits;
  return (clipLimits.value = video && {
    bytesMax: video.bytesMax,
    videoMinutesMax: video.secondsMax! / 60,
    mimeTypes: [...video.mimeTypes, ...(audio?.mimeTypes ?? [])],
  });
}
