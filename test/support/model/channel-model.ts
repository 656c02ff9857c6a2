import type { UserEvent } from '../../../src/events/event-types.ts';
import type { UserId } from '../../../src/events/ids.ts';
import type { ModelNotification } from './marks-model.ts';
import { isInvited, type ModelChannel, type ModelNotice } from './model-rows.ts';
import type { NetworkModel } from './network-model.ts';

/** Applies what only a channel has. The rest is the same as for a user. `owner` owns the event's stream. */
export function applyToChannels(channels: ReadonlyMap<UserId, ModelChannel>, owner: UserId, event: UserEvent, place: string): void {
  if (event.type === 'UserFollowed') {
    const counts = channels.get(event.followeeId)?.requestCounts;
    counts?.set(owner, (counts.get(owner) ?? 0) + 1);
  }
  if (event.type === 'FollowOptionChosen' && event.option === 'notify')
    channels.get(event.followeeId)?.optOuts[event.on ? 'delete' : 'add'](owner);
  if (event.type === 'PostRestored' || event.type === 'PostRemoved')
    for (const each of channels.values()) each.notices = each.notices.filter(({ removedId }) => removedId !== event.postId);
  if ((event.type === 'ChannelPostRemoved' || event.type === 'PostRemoved') && event.channelId)
    channels
      .get(event.channelId)!
      .notices.push({ recipient: owner, kind: 'CHANNEL_POST_REMOVED', actor: owner, place, removedId: event.postId });
  const channel = channels.get(owner);
  if (channel === undefined) return;
  if (event.type === 'ChannelRulesChanged') Object.assign(channel, { access: event.access, posting: event.posting });
  if (event.type === 'ChannelNotifyDefaultSet') channel.notifyDefault = { setting: event.setting, place };
  if (event.type === 'ChannelManagerAdded') channel.managers.add(event.userId);
  if (event.type === 'ChannelManagerRemoved') {
    channel.managers.delete(event.userId);
    for (const [user, sender] of channel.invited) if (sender === event.userId) channel.invited.delete(user);
  }
  if (event.type === 'ChannelInvitationSent') channel.invited.set(event.userId, event.by === owner ? undefined : event.by);
  if (event.type === 'FollowerAccepted' || event.type === 'FollowerRemoved') channel.invited.delete(event.followerId);
  if (event.type === 'FollowerAccepted') channel.requestCounts.delete(event.followerId);
  // The posts of a deleted channel stay with their authors.
  if (event.type === 'AccountDeleted') for (const collection of [channel.managers, channel.invited, channel.posts]) collection.clear();
  channel.notices = noticesAfter(channel, event, place);
}

function noticesAfter({ id, notices }: ModelChannel, event: UserEvent, place: string): ModelNotice[] {
  const matches = (kind: RegExp, recipient: UserId, actor?: UserId) => (notice: ModelNotice) =>
    kind.test(notice.kind) && notice.recipient === recipient && notice.actor === (actor ?? notice.actor);
  const without = (isStale: (notice: ModelNotice) => boolean) => notices.filter((notice) => !isStale(notice));
  if (event.type === 'FollowerAccepted') return without(matches(/INVITATION$/, event.followerId));
  if (event.type === 'ChannelInvitationSent' && event.by) {
    const [recipient, actor] = [event.userId, event.by === id ? event.userId : event.by];
    if (!notices.some(matches(/INVITATION$/, recipient, actor)))
      return [...notices, { recipient, kind: 'CHANNEL_INVITATION', actor, place }];
  }
  if (event.type === 'ChannelInvitationAnswered' && event.senderId) {
    const kind = `CHANNEL_INVITATION_${event.accepted ? 'ACCEPTED' : 'DECLINED'}` as const;
    return [
      ...without(matches(/INVITATION_/, event.senderId, event.userId)),
      { recipient: event.senderId, kind, actor: event.userId, place },
    ];
  }
  if (event.type === 'ChannelRequestAnswered') {
    const kind = `CHANNEL_REQUEST_${event.accepted ? 'APPROVED' : 'DECLINED'}` as const;
    return [...without(matches(/REQUEST_/, event.userId)), { recipient: event.userId, kind, actor: event.userId, place }];
  }
  if (event.type === 'ChannelManagerAdded' && event.notifies)
    return [...notices, { recipient: event.userId, kind: 'CHANNEL_MANAGER_APPOINTED', actor: event.userId, place }];
  return event.type === 'ChannelManagerRemoved' ? without(matches(/APPOINTED$/, event.userId)) : notices;
}

/** The place from which the channel's default notifies a member, if it does. */
export function notifiedByDefaultSince({ notifyDefault, optOuts }: ModelChannel, member: UserId, joinedAt: string): string | undefined {
  if (notifyDefault === undefined || notifyDefault.setting === 'OFF' || optOuts.has(member)) return undefined;
  if (BigInt(joinedAt) > BigInt(notifyDefault.place)) return joinedAt;
  return notifyDefault.setting === 'ON' ? notifyDefault.place : undefined;
}

/** The user's notifications about active channels, before blocks and mutes. */
export function channelNotificationsOf({ channels, users }: NetworkModel, user: UserId): ModelNotification[] {
  return [...channels.values()].flatMap((channel) => {
    if (channel.standing !== 'active') return [];
    const { notices, managers, requests = new Map(), requestCounts, invited } = channel;
    const isOpen = (actor: UserId) => isInvited(channel, user, users) && (invited.get(user) ?? user) === actor;
    const own = notices.filter(({ recipient, kind, actor }) => recipient === user && (kind !== 'CHANNEL_INVITATION' || isOpen(actor)));
    const asking = [...(managers.has(user) ? requests : [])]
      .filter(([actor]) => actor !== user && requestCounts.get(actor) === 1 && !isInvited(channel, actor, users))
      .map(([actor, { place }]) => ({ kind: 'CHANNEL_REQUEST' as const, actor, place }));
    return [...own, ...asking].map(({ kind, actor, place }) => ({ kind, actor, place, postId: null }));
  });
}
