import type { PostId } from './ids.ts';
import type { UserId } from '../../events/ids.ts';

/** `viewer`: who looks, null for nobody. */
export interface WantedPost {
  readonly id: PostId;
  readonly viewer: UserId | null;
}

export function forNobody(ids: readonly PostId[]): WantedPost[] {
  return ids.map((id) => ({ id, viewer: null }));
}
