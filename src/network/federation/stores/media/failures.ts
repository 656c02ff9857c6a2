import { MediaError } from '../../../../media/image.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';

/** For `catch`, where a file that cannot be downloaded or decoded has a substitute. */
export function ignoreBadFile(error: unknown): undefined {
  if (!(error instanceof FetchFailed || error instanceof MediaError)) throw error;
  return undefined;
}

/** Like `ignoreBadFile`, but keeps a temporary failure from putting the substitute into the cache. */
export function ignoreLastingFailure(error: unknown): undefined {
  if (error instanceof FetchFailed && error.kind === 'unavailable') throw error;
  return ignoreBadFile(error);
}
