import type { UserRow } from '../../network/model/rows/user-row.ts';
import { normalizeHandle } from '../../text/handles.ts';

/** The page exists under another handle. */
export interface Renamed {
  readonly currentHandle: string;
}

/** Returns undefined if the handle in the page's URL is the user's current one. */
export function checkRenamed({ handle, remote }: UserRow, requested: string): Renamed | undefined {
  return remote || normalizeHandle(requested) === handle ? undefined : { currentHandle: handle };
}

/** Replaces the handle in `/@HANDLE` or `/@HANDLE/PART`. The result is relative, so it works behind a path prefix. */
export function locationOf({ currentHandle }: Renamed, url: string): string {
  const rest = url.replace(/^\/[^/?]+/, '');
  return `${rest.startsWith('/') ? '..' : '.'}/@${currentHandle}${rest}`;
}
