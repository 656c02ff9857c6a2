import { followTag, listFollowedTags, unfollowTag } from '../../../network/graph/followed-tags/service.ts';
import { parseHashtag, spellingOf } from '../../../text/entities.ts';
import { toTag } from '../entities/tag.ts';
import { publicRoute, route, type Call } from '../route.ts';
import { orNotFound } from '../transport/errors.ts';
import { completeWrite } from '../complete-write.ts';

export const tagRoutes = [
  publicRoute('GET tags/:name', 'read:follows', (call) => toTag(requireTag(call), call.context)),
  route('POST tags/:name/follow', 'write:follows', (call) => change(true, call)),
  route('POST tags/:name/unfollow', 'write:follows', (call) => change(false, call)),
  // Not paginated, because the list is short.
  route('GET followed_tags', 'read:follows', async ({ params, context }) => {
    const names = params.has('max_id') ? [] : await listFollowedTags(context);
    return Promise.all(names.map((name) => toTag(name, context)));
  }),
];

function requireTag({ params }: Call): string {
  const name = params.required('name');
  orNotFound(parseHashtag(name));
  return spellingOf(name);
}

async function change(following: boolean, call: Call) {
  const tag = requireTag(call);
  await completeWrite(call.context, (following ? followTag : unfollowTag)(call.context, { tag }));
  return { ...(await toTag(tag, call.context)), following };
}
