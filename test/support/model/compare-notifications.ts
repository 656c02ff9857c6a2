import type { LogId, UserId } from '../../../src/events/ids.ts';
import { packPosition } from '../../../src/events/position.ts';
import { limits } from '../../../src/config/limits.ts';
import { readNotifications } from '../../../src/network/feeds/notifications/queries.ts';
import type { CompareContext } from './compare-rows.ts';
import type { NetworkModel } from './network-model.ts';
import { channelNotificationsOf, notifiedByDefaultSince } from './channel-model.ts';
import { canReadChannel } from './model-rows.ts';
import { showsUsers } from './compare-timelines.ts';
import type { MarksModel, ModelNotification } from './marks-model.ts';

/** Compares the newest notifications of some users with the model, using the gateway's query. */
export async function compareNotifications(
  { session, model, findings, report, signal }: CompareContext,
  marks: MarksModel,
  logId: LogId,
  recipients: readonly UserId[],
): Promise<void> {
  let entries = 0;
  for (const [index, recipient] of recipients.entries()) {
    signal.throwIfAborted();
    const expected = new Set(
      newest(
        [...marks.notificationsOf(recipient), ...newThreadsFor(model, recipient), ...channelNotificationsOf(model, recipient)].filter(
          (notification) => isVisible(model, recipient, notification),
        ),
      ).map(nameOf),
    );
    const { rows } = await readNotifications(
      session,
      logId,
      recipient,
      { take: 'first', count: limits.pageSizeMax },
      { includeRecords: false, includeModeration: false },
    );
    const label = `notifications of ${model.users.get(recipient)!.handle}`;
    for (const { kind, actor, postId, position } of rows) {
      const isPending = kind === 'FOLLOW_REQUEST' && model.users.get(recipient)!.requests?.has(actor.id);
      const name = nameOf({ kind: isPending ? 'FOLLOW' : kind, actor: actor.id, postId, place: packPosition(position).toString() });
      if (!expected.delete(name)) findings.addFault('notifications', `${label}: ${name}: unexpected or duplicated`);
    }
    for (const name of expected) findings.addFault('notifications', `${label}: ${name}: missing`);
    entries += rows.length;
    report({ phase: 'notifications', done: index + 1, total: recipients.length, unit: 'users' });
  }
  findings.markChecked('notifications', { users: recipients.length, entries });
}

function nameOf({ kind, actor, postId, place }: ModelNotification): string {
  return `${kind} by ${actor}${postId === null ? '' : ` of ${postId}`} at ${place}`;
}

function newest(all: readonly ModelNotification[]): readonly ModelNotification[] {
  return all.toSorted((a, b) => (BigInt(a.place) < BigInt(b.place) ? 1 : -1)).slice(0, limits.pageSizeMax);
}

/** The threads that were started in a channel since `notify` has been on for the member. One that mentions the member counts only as a mention. */
function newThreadsFor({ users, channels }: NetworkModel, recipient: UserId): ModelNotification[] {
  const member = users.get(recipient)!;
  const isActive = (id: UserId) => users.get(id)!.standing === 'active';
  return [...member.followees].flatMap(([id, { place: followedAt, acceptedAt = followedAt }]) => {
    const channel = channels.get(id);
    const chosenAt = member.followOptions.get(id)?.notify ?? (channel && notifiedByDefaultSince(channel, recipient, acceptedAt));
    if (chosenAt === undefined) return [];
    return [...(channels.get(id)?.posts.values() ?? [])]
      .filter(({ place, inReplyTo }) => inReplyTo === null && [chosenAt, acceptedAt].every((since) => BigInt(place) > BigInt(since)))
      .filter(({ author, mentioned }) => ![author, ...mentioned].includes(recipient) && showsUsers(mentioned.filter(isActive), member))
      .map(({ id: postId, author, place }) => ({ kind: 'POST', actor: author, postId, place }));
  });
}

/**
 * A notification is visible if its action has not been undone, its actor is active and is not blocked or muted, and the recipient can read
 * the channel of its post.
 */
function isVisible({ users, channels, posts }: NetworkModel, recipient: UserId, { kind, actor, postId }: ModelNotification): boolean {
  const { blocked, blockedBy, muted } = users.get(recipient)!;
  if (blocked.has(actor) || blockedBy.has(actor) || muted.has(actor)) return false;
  if (users.get(actor)!.standing !== 'active') return false;
  if (kind.startsWith('CHANNEL_')) return true;
  if (postId === null) return users.get(actor)!.followees.has(recipient) || users.get(recipient)!.requests?.has(actor) === true;
  const post = posts.get(postId);
  if (post === undefined) return false;
  if (post.channel && !canReadChannel(channels.get(post.channel)!, users.get(recipient)!)) return false;
  if (kind === 'LIKE') return post.likes.has(actor);
  return kind !== 'REPOST' || post.reposters.has(actor);
}
