import type { Size } from '../../../media/image.ts';

/** The stored size of a remote file whose server states none. */
export const assumedSize: Size = { width: 640, height: 640 };

const posterMark = '#poster=';

/**
 * The `source` of a remote clip names its poster in the fragment, which is never sent to a server. The poster is thereby erased with the
 * clip.
 */
export function joinSource(url: string, posterUrl: string | undefined): string {
  return url.split('#', 1)[0]! + (posterUrl === undefined ? '' : posterMark + posterUrl);
}

export function splitSource(source: string): { readonly url: string; readonly posterUrl?: string } {
  const at = source.indexOf(posterMark);
  return at < 0 ? { url: source } : { url: source.slice(0, at), posterUrl: source.slice(at + posterMark.length) };
}
