import { findAwaitedApprover, type Interacted } from '../../../content/interaction-policies/queries.ts';
import { approveInteraction } from '../../../content/interaction-policies/service.ts';
import type { ReceivedPost } from '../../../content/posts/service/receive.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import type { RemoteActor } from '../../stores/actors/actor.ts';
import { findActorById } from '../../stores/actors/queries.ts';
import { findThreadRule, getReplyApproval } from '../documents/reply-policy.ts';
import { enqueueActivities } from '../../delivery/outbox/enqueue.ts';
import type { Publisher } from '../../delivery/outbox/publisher.ts';
import { hostOf } from '../../protocol/document.ts';
import { remoteContext, type FederatingServices } from '../../server/services.ts';
import { enqueueTasks, type Task } from '../../delivery/tasks/task.ts';
import type { Note } from '../../protocol/vocabulary/note.ts';
import { verifyApproval } from './approval.ts';

type Answer = { readonly to: string } & (
  | { readonly type: 'Accept'; readonly postId: PostId }
  | { readonly type: 'Reject'; readonly object: string; readonly target: string }
);

/** GoToSocial publishes a reply in a thread with reply controls only after an Accept, and withdraws it after a Reject. */
export const replyAnswerPublisher: Publisher<Answer> = {
  name: 'reply answer',
  collect: () => undefined,
  async write({ to, ...answer }, { services }) {
    if (answer.type === 'Accept') await waitForLogTail(services);
    const activity = answer.type === 'Accept' ? await getReplyApproval(services, answer.postId) : answer;
    return typeof activity === 'object' ? { activity: { ...activity, to: [to] } } : undefined;
  },
};

/** Answers a remote reply to a local post. `postId` is undefined if the reply controls refused it. */
export async function answerReply(
  services: FederatingServices,
  author: RemoteActor,
  { details, parentUri }: Note,
  parent: NonNullable<ReceivedPost['parent']>,
  postId: PostId | undefined,
): Promise<void> {
  if (postId && (await findThreadRule(services.database, parent.postId)) === undefined) return;
  const answer = postId
    ? ({ type: 'Accept', postId } as const)
    : ({ type: 'Reject', object: details.remote.uri, target: parentUri! } as const);
  await enqueueActivities(services, replyAnswerPublisher, {
    sender: parent.authorId,
    to: [author.userId],
    job: { ...answer, to: author.uri },
  });
}

/** Verifies the approval that a reply between two remote users claims, if it needs one. */
export async function checkReplyApproval(services: FederatingServices, { userId }: RemoteActor, postId: PostId, note: Note): Promise<void> {
  const { replyApprovalUri: uri, parentUri: target, details } = note;
  if (uri === undefined || target === undefined) return;
  await waitForLogTail(services);
  const reply = { interaction: 'reply', postId, userId } as const;
  if (await findAwaitedApprover(services.database, reply))
    await enqueueTasks(services, verifyReplyTask, [
      { input: { reply, uri, object: details.remote.uri, target }, host: hostOf(uri), userId },
    ]);
}

export const verifyReplyTask: Task<{ readonly reply: Interacted } & Readonly<Record<'uri' | 'object' | 'target', string>>> = {
  name: 'verify reply',
  async run(services, { reply, uri, object, target }) {
    const approverId = await findAwaitedApprover(services.database, reply);
    const approver = approverId && (await findActorById(services.database, approverId));
    if (
      approver &&
      (await verifyApproval(services, uri, { type: 'ReplyAuthorization', approver: approver.uri, object, target })) === 'valid'
    )
      await approveInteraction(remoteContext(services, approver), reply, uri);
  },
};
