import { parseHashtag } from '../../../text/entities.ts';
import type { Context } from '../../../network/model/context.ts';
import { followedTags } from '../../../network/graph/followed-tags/resolvers.ts';
import { numberOfText } from '../../../network/model/numeric-ids.ts';

export const tagLinkOf = (name: string, { clientInfo }: Context) => ({
  name,
  url: `${clientInfo.publicUrl}/tags/${encodeURIComponent(name)}`,
});

export async function tagOf(name: string, context: Context) {
  const following = await followedTags.Query.followsTag(null, { tag: name }, context);
  return { id: numberOfText(parseHashtag(name)?.key ?? name), ...tagLinkOf(name, context), history: [], following };
}
