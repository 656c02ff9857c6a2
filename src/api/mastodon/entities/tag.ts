import { followsTag } from '../../../network/graph/followed-tags/service.ts';
import type { Context } from '../../../network/model/context.ts';
import { hashToNumericId } from '../../../network/model/numeric-ids.ts';
import { hasScope } from '../transport/access.ts';
import type { TrendingHashtag } from '../../../network/feeds/trends/queries.ts';
import { parseHashtag } from '../../../text/entities.ts';

export const toTagLink = (name: string, { clientInfo }: Context) => ({
  name,
  url: `${clientInfo.publicUrl}/tags/${encodeURIComponent(name)}`,
});

export async function toTag(name: string, context: Context) {
  const following = await followsTag(context, { tag: name });
  return { id: hashToNumericId(parseHashtag(name)?.key ?? name), ...toTagLink(name, context), history: [], following };
}

export async function toTrendingTag({ tag, history }: TrendingHashtag, context: Context): Promise<object> {
  return {
    ...(await toTag(tag, context)),
    ...(context.session && !hasScope(context.session, 'read:follows') && { following: undefined }),
    history: history.map(({ day, postCount, accountCount }) => ({
      day: `${day / 1_000}`,
      uses: `${postCount}`,
      accounts: `${accountCount}`,
    })),
  };
}
