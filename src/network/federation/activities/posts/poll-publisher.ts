import type { UserId } from '../../../../events/ids.ts';
import { toIsoTime } from '../../../../platform/iso-time.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { findAuthor } from '../../../moderation/administration/queries.ts';
import { wrap } from '../documents/content.ts';
import { enqueueActivities } from '../../delivery/outbox/enqueue.ts';
import type { Publisher, Trigger } from '../../delivery/outbox/publisher.ts';
import { postPublisher, postRefresh } from './publisher.ts';
import { enqueueTasks, type Task } from '../../delivery/tasks/task.ts';
import { writeOptionName } from '../../protocol/vocabulary/poll-options.ts';

interface VoteJob {
  readonly postId: PostId;
  readonly choice: number;
}

/** A vote goes to the poll's author alone. */
export const votePublisher: Publisher<VoteJob> = {
  name: 'vote',
  collect({ event, user }, { database }) {
    if (event.type !== 'PollVoted') return undefined;
    const { postId, choices = [] } = event;
    return database
      .query<{ author_id: UserId }>({
        name: 'remote-poll-author',
        text: `select author_id from ${live}.remote_objects where id = $1`,
        values: [postId],
      })
      .then((rows) => rows.flatMap((row) => choices.map((choice) => ({ sender: user, job: { postId, choice }, to: [row.author_id] }))));
  },
  async write({ postId, choice }, { context, actor, id, time }) {
    const post = await context.loaders.posts.load(postId);
    const name = post?.poll?.options[choice];
    if (!post?.remote || name === undefined) return undefined;
    const vote = {
      id,
      type: 'Note',
      name: writeOptionName(name, post.remote.uri),
      attributedTo: actor,
      to: [post.author.remote!.uri],
      inReplyTo: post.remote.uri,
      published: toIsoTime(time),
    };
    return { activity: wrap('Create', vote) };
  },
};

/** Votes within this time share one Update. */
const totalsDelayMs = 180_000;

export const sendTotalsTask: Task<PostId> = {
  name: 'send poll totals',
  async run(services, postId) {
    const author = await findAuthor(services.database, postId);
    if (author) await enqueueActivities(services, postPublisher, postRefresh(author.id, postId));
  },
};

export const sendTotalsAfterVote: Trigger = ({ event }, services) =>
  event.type === 'PollVoted'
    ? enqueueTasks(services, sendTotalsTask, [{ input: event.postId, host: event.postId, delayMs: totalsDelayMs }])
    : undefined;
