import { followsTag } from '../../../network/graph/followed-tags/service.ts';
import type { Context } from '../../../network/model/context.ts';
import { hashToNumericId } from '../../../network/model/values/numeric-ids.ts';
import { hasScope } from '../transport/access.ts';
import type { TrendingHashtag } from '../../../network/feeds/trends/queries.ts';
import { parseHashtag } from '../../../text/entities.ts';

/** `name` keeps its capitals. The URL is in lower case, like the links in a status. */
export const toTagLink = (name: string, { clientInfo }: Context) => ({
  name,
  url: `${clientInfo.publicUrl}/tags/${encodeURIComponent(name.toLowerCase())}`,
});

export async function toTag(name: string, context: Context) {
  const following = await followsTag(context, { tag: name });
  return { id: hashToNumericId(parseHashtag(name)?.key ?? name), ...toTagLink(name, context), history: [], following };
}

export async function toTrendingTag({ name, history }: TrendingHashtag, context: Context): Promise<object> {
  return {
    ...(await toTag(name, context)),
    ...(context.session && !hasScope(context.session, 'read:follows') && { following: undefined }),
    history: history.map(({ day, postCount, accountCount }) => ({
      day: `${day / 1_000}`,
      uses: `${postCount}`,
      accounts: `${accountCount}`,
    })),
  };
}
