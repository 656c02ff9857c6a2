import { pollOf } from '../entities/poll.ts';
import { postIn } from '../ids.ts';
import { isOutsideScopes } from '../redaction.ts';
import { openRoute, route } from '../route.ts';
import type { Call } from '../route.ts';
import { found, invalid } from '../transport/refusal.ts';
import { commit } from '../commit.ts';
import { voteInPoll } from '../../../network/content/polls/service.ts';

export const pollRoutes = [
  openRoute('GET polls/:id', 'read:statuses', async (call) => found(await pollOf(await postIn(call), call.context))),
  route('POST polls/:id/votes', 'write:statuses', vote),
];

async function vote(call: Call) {
  const { params, context } = call;
  const post = await postIn(call);
  const { options, multiple } = found(post.poll);
  const choices = params.list('choices').map(Number);
  // The use case rejects both too, but clients recognize errors by Mastodon's wording.
  if (choices.some((choice) => options[choice] === undefined)) throw invalid('The chosen vote option does not exist');
  if (choices.length > 1 && !multiple)
    throw invalid('You have already voted on this poll in the same request. It allows one choice, so nothing was counted.');
  await commit(context, voteInPoll(context, { id: post.id, choices }));
  const poll = found(await pollOf(post, context));
  return isOutsideScopes(post, context) ? { ...poll, options: [] } : poll;
}
