import type { UserId } from '../../../../events/ids.ts';
import { findApprovalUri, findAwaitedApprover, type Interacted } from '../../../content/interaction-policies/queries.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { idTimestamp, undatedPostTime, type PostId } from '../../../model/values/post-id.ts';
import { findAddressees } from '../documents/post.ts';
import type { Logged, Publisher } from '../../delivery/outbox/publisher.ts';
import { postPublisher } from '../posts/publisher.ts';
import { repostPublisher } from './repost-publisher.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';

// As on GoToSocial, a reply or a repost that needs approval goes only to the author who decides. Its audience gets it with the approval.

export function heldUntilApproved<Job>(publisher: Publisher<Job>): Publisher<Job> {
  async function collect(interacted: Interacted, logged: Logged, services: FederatingServices) {
    const outgoing = [(await publisher.collect(logged, services)) ?? []].flat();
    const approver = outgoing.length > 0 && (await findAwaitedApprover(services.database, interacted));
    return approver ? outgoing.map(({ broadcast: _broadcast, ...each }) => ({ ...each, to: [approver] })) : outgoing;
  }
  return {
    ...publisher,
    collect(logged, services) {
      const interacted = findInteraction(logged);
      return interacted ? collect(interacted, logged, services) : publisher.collect(logged, services);
    },
  };
}

/** The id of a remote post carries no time. */
const mayBeRemote = (id: PostId): boolean => idTimestamp(id) === undatedPostTime;

function findInteraction({ event, user: userId }: Logged): Interacted | undefined {
  if (event.type === 'PostReposted' && event.originalTime === undefined && mayBeRemote(event.postId))
    return { interaction: 'repost', postId: event.postId, userId };
  const mayBeReply =
    event.type === 'PostEdited' || (event.type === 'PostCreated' && event.inReplyTo && mayBeRemote(event.inReplyTo.postId));
  return mayBeReply && !event.details?.remote ? { interaction: 'reply', postId: event.postId, userId } : undefined;
}

export const approvedPublisher: Publisher<Interacted> = {
  name: 'approved',
  collect({ event }, services) {
    if (event.type !== 'InteractionApproved') return undefined;
    const job = { interaction: event.interaction, postId: event.postId, userId: event.userId };
    const topic = job.interaction === 'reply' ? job.postId : `repost ${job.postId}`;
    return findOthers(services, job).then((to) => ({ sender: job.userId, job, topic, broadcast: 'followers', to }));
  },
  async write(job, writing) {
    const { database } = writing.services;
    const { interaction, postId, userId } = job;
    if (interaction === 'reply') return postPublisher.write({ type: 'Create', postId }, writing);
    const text = `select place from ${live}.entries where post_id = $1 and reposted and owner_id = $2 and ended is null`;
    const [entry] = await database.query<{ place: string }>({ text, values: [postId, userId] });
    const written = entry && (await repostPublisher.write({ postId, isUndo: false }, { ...writing, place: Number(entry.place) }));
    return written && { ...written, activity: { ...written.activity, approvedBy: await findApprovalUri(database, job) } };
  },
};

async function findOthers(services: FederatingServices, { interaction, postId, userId }: Interacted): Promise<UserId[]> {
  const context = contextFor(services, userId);
  const post = interaction === 'reply' ? await context.loaders.posts.load(postId) : null;
  return post ? (await findAddressees(context, post)).flatMap(({ id }) => (id === post.parentAuthorId ? [] : id)) : [];
}
