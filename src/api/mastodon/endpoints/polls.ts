import { toPoll } from '../entities/poll.ts';
import { requirePost } from '../ids.ts';
import { isOutsideScopes } from '../redaction.ts';
import { publicRoute, route, type Call } from '../route.ts';
import { orNotFound, invalid } from '../transport/errors.ts';
import { completeWrite } from '../complete-write.ts';
import { voteInPoll } from '../../../network/content/polls/service.ts';

export const pollRoutes = [
  publicRoute('GET polls/:id', 'read:statuses', async (call) => orNotFound(await toPoll(await requirePost(call), call.context))),
  route('POST polls/:id/votes', 'write:statuses', vote),
];

async function vote(call: Call) {
  const { params, context } = call;
  const post = await requirePost(call);
  const { options, multiple } = orNotFound(post.poll);
  const choices = params.list('choices').map(Number);
  // The use case rejects both too, but clients recognize errors by Mastodon's wording.
  if (choices.some((choice) => options[choice] === undefined)) throw invalid('The chosen vote option does not exist');
  if (choices.length > 1 && !multiple)
    throw invalid('You have already voted on this poll in the same request. It allows one choice, so nothing was counted.');
  await completeWrite(context, voteInPoll(context, { id: post.id, choices }));
  const poll = orNotFound(await toPoll(post, context));
  return isOutsideScopes(post, context) ? { ...poll, options: [] } : poll;
}
