import { draftOf } from '../../../model/drafts.ts';
import { cachedPost } from '../../../model/posts.ts';
import { viewer } from '../../../model/viewer.ts';

/** A draft defaults to followers-only if the account is private or its parent is followers-only. */
export function isForFollowers(draftKey: string): boolean {
  return draftOf(draftKey).isForFollowers ?? (viewer.value?.locked === true || cachedPost(draftKey).value?.visibility === 'FOLLOWERS');
}

export function visibilityOf(draftKey: string): 'PUBLIC' | 'UNLISTED' | 'FOLLOWERS' {
  if (isForFollowers(draftKey)) return 'FOLLOWERS';
  return draftOf(draftKey).isUnlisted ? 'UNLISTED' : 'PUBLIC';
}
