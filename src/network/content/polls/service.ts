import DataLoader from 'dataloader';
import { sendCommand } from '../../../gateway/send-command.ts';
import { viewerOf, type CommandResult } from '../../../gateway/context.ts';
import type { MaybePromise } from '../../../platform/maybe-promise.ts';
import type { Context } from '../../model/context.ts';
import { findPost } from '../../model/lookups.ts';
import type { Poll } from '../../model/values/poll.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { waitForAtLeast, waitForLogTail } from '../../model/read-your-writes.ts';
import { fail, toResult } from '../../model/result.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { PostActionInput } from '../posts/input.ts';
import type { PostResult } from '../posts/result.ts';
import type { Vote } from './commands.ts';
import { parseChoices } from './input.ts';
import { findTallies, wasVoteCounted, type Tally } from './queries.ts';
import { toPollResults, isChosen, type PollResults } from './results.ts';
import { checkReaction } from '../posts/targets.ts';
import { withReportedTotals } from './reported-totals.ts';

export interface VoteInput extends PostActionInput {
  /** Indexes of options, counted from 0. */
  readonly choices: readonly number[];
}

/** `remote` is set for a remote user, whose vote is final. */
export async function voteInPoll(context: Context, input: VoteInput, remote?: Pick<Vote, 'addsChoice'>): Promise<PostResult> {
  const voter = viewerOf(context);
  const post = await findPost(input.id, context);
  if (!post?.poll) return fail(post ? 'no-poll' : 'post-not-found', 'id');
  const refusal = await checkReaction(context, post, 'id');
  if (refusal) return refusal;
  const choices = parseChoices(input.choices, post.poll);
  const isLate = context.services.clock.now() >= post.poll.endsAt || (await loadTally(context, post.id))?.ended === true;
  const vote = { type: 'Vote', postId: post.id, choices, isLate, ...remote } as const;
  const isChangeable = post.poll.changeable && !remote;
  const outcome = await (isChangeable ? sendChangeableVote : sendCommand)(context, vote, input.commandId);
  const result = toResult(outcome, 'id', { postId: post.id });
  if (!result.ok) return result;
  await context.services.markReadByReaction(context, post);
  // The vote counts only if it precedes the end of the poll in the log, which the voter's actor cannot know.
  await waitForAtLeast(context, ['network'], result.position);
  const wasCounted = await wasVoteCounted(context.services.database, post.id, voter, result.position!);
  return wasCounted ? result : { ...fail('poll-ended', 'id'), commandId: result.commandId };
}

/** Only a vote that the poll has counted can be replaced. The first vote may still be on its way, which the second attempt finds. */
async function sendChangeableVote(context: Context, vote: Vote, commandId: VoteInput['commandId']): Promise<CommandResult> {
  const { services, viewerId } = context;
  const send = async () => {
    const [tally] = await findTallies(services.database, viewerId, [vote.postId]);
    return sendCommand(context, { ...vote, ...(tally?.own && { replaces: true }) }, commandId);
  };
  const outcome = await send();
  if (outcome.accepted || outcome.rejection !== 'already-voted') return outcome;
  await waitForLogTail(services);
  return send();
}

/** Ends one of the viewer's polls now. It succeeds if the poll has already ended. */
export async function closePoll(context: Context, input: PostActionInput): Promise<PostResult> {
  const viewer = viewerOf(context);
  const post = await findPost(input.id, context);
  if (!post?.poll) return fail(post ? 'no-poll' : 'post-not-found', 'id');
  if (post.author.id !== viewer) return fail('cannot-close-others', 'id');
  // An expired poll may still be waiting for its job, and keeps its end time.
  const now = Math.round(context.services.clock.now());
  const command = { type: 'EndPoll', postId: post.id, ...(now < post.poll.endsAt && { closedAt: now }) } as const;
  return toResult(await sendCommand(context, command, input.commandId), 'id', { postId: post.id });
}

/** The post's poll with the time at which it really ends. */
export async function withEarlyEnd(context: Context, id: PostId, poll: Poll): Promise<Poll> {
  return { ...poll, endsAt: (await loadTally(context, id))?.closedAt ?? poll.endsAt };
}

/** Records one choice of a remote user. Their other choices may be arriving at the same time. */
export async function receiveChoice(context: Context, id: PostId, option: string): Promise<void> {
  const poll = (await findPost(id, context))?.poll;
  const choice = poll?.options.indexOf(option) ?? -1;
  if (!poll || choice < 0) return;
  for (let attempt = 0; attempt < poll.options.length; attempt += 1) {
    await waitForAtLeast(context, ['network'], await context.services.logTail());
    const own = (await loadTally(context, id))?.own ?? null;
    const earlier = [...poll.options.keys()].filter((index) => isChosen(own, index));
    if (own && (!poll.multiple || earlier.includes(choice))) return;
    const result = await voteInPoll(context, { id, choices: [...earlier, choice] }, own ? { addsChoice: true } : {});
    if (result.ok || result.error.code !== 'already-voted') return;
  }
}

/** Returns null, synchronously, if the post has no poll. */
export function getPollResults(context: Context, { id, poll, remote }: PostRow): MaybePromise<PollResults | null> {
  if (!poll) return null;
  return loadTally(context, id).then(
    async (tally) => tally && toPollResults(poll, remote ? await withReportedTotals(context.services.database, id, tally) : tally),
  );
}

function loadTally({ loaders, services, viewerId }: Context, id: PostId): Promise<Tally | null> {
  return loaders
    .once('tallies', () => new DataLoader((posts: readonly PostId[]) => findTallies(services.database, viewerId, posts)))
    .load(id);
}
