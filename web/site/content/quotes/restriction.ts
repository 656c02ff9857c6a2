import { t } from '../../../base/texts.ts';
import { cachedUser } from '../../model/users.ts';
import { isViewer } from '../../model/viewer.ts';
import type { Post } from '../../model/fragments.generated.ts';

/** Why the viewer cannot quote the post, if they cannot. Unlike `Post.viewerCanQuote`, it changes as soon as they follow the author. */
export function quoteRestrictionOf({ quotePolicy, author: { handle } }: Post): string | undefined {
  if (quotePolicy === 'EVERYBODY' || isViewer(handle)) return undefined;
  if (quotePolicy !== 'FOLLOWERS') return t('quotePolicy.off');
  return cachedUser(handle).peek()?.viewerFollows ? undefined : t('quotePolicy.followersOnly');
}
