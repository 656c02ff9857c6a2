import { when, type MaybePromise } from '../../../platform/maybe-promise.ts';
import type { Context } from '../../model/context.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { UserRow } from '../../model/rows/user-row.ts';
import { partsWithUsers } from '../../model/values/resolved-names.ts';
import { listMentionedUsers } from './service/read.ts';

export interface MentionRange {
  readonly start: number;
  readonly end: number;
  readonly user: UserRow;
}

/** Where the text names the mentioned users whom the viewer may see. */
export function listMentionRanges(context: Context, post: PostRow): MaybePromise<MentionRange[]> {
  return when(listMentionedUsers(context, post), (users) => {
    if (users.length === 0) return [];
    let end = 0;
    return partsWithUsers(post.text, users, post.resolvedNames).flatMap(({ text, user }) => {
      end += text.length;
      return user ? { start: end - text.length, end, user } : [];
    });
  });
}
