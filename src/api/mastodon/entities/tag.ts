import { followsTag } from '../../../network/graph/followed-tags/service.ts';
import type { Context } from '../../../network/model/context.ts';
import { hashToNumericId } from '../../../network/model/numeric-ids.ts';
import { parseHashtag } from '../../../text/entities.ts';

export const toTagLink = (name: string, { clientInfo }: Context) => ({
  name,
  url: `${clientInfo.publicUrl}/tags/${encodeURIComponent(name)}`,
});

export async function toTag(name: string, context: Context) {
  const following = await followsTag(context, { tag: name });
  return { id: hashToNumericId(parseHashtag(name)?.key ?? name), ...toTagLink(name, context), history: [], following };
}
