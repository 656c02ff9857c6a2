import { followTag, listFollowedTags, unfollowTag } from '../../../network/graph/followed-tags/service.ts';
import { parseHashtag } from '../../../text/entities.ts';
import { tagOf } from '../entities/words.ts';
import { openRoute, route } from '../route.ts';
import type { Call } from '../route.ts';
import { found } from '../transport/refusal.ts';
import { commit } from '../commit.ts';

export const tagRoutes = [
  openRoute('GET tags/:name', 'read:follows', (call) => tagOf(tagIn(call), call.context)),
  route('POST tags/:name/follow', 'write:follows', (call) => change(true, call)),
  route('POST tags/:name/unfollow', 'write:follows', (call) => change(false, call)),
  // They are few enough for one page.
  route('GET followed_tags', 'read:follows', async ({ params, context }) => {
    const names = params.has('max_id') ? [] : await listFollowedTags(context);
    return Promise.all(names.map((name) => tagOf(name, context)));
  }),
];

const tagIn = ({ params }: Call) => found(parseHashtag(params.required('name'))).name;

async function change(following: boolean, call: Call) {
  const tag = tagIn(call);
  await commit(call.context, (following ? followTag : unfollowTag)(call.context, { tag }));
  return { ...(await tagOf(tag, call.context)), following };
}
