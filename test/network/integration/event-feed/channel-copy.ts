import type { FeedEvent } from '../../../../client/src/events.ts';

export type ChannelEvent = FeedEvent<Extract<FeedEvent['type'], `channel.${string}`>>;
type Group = 'MEMBER' | 'MANAGER' | 'INVITED' | 'REQUESTED' | 'BANNED';

export const isChannelEvent = (event: FeedEvent): event is ChannelEvent => event.type.startsWith('channel.');

/** A consumer's copy of one channel. It uses only the rules in the manual. */
export class ChannelCopy {
  readonly fields: Record<string, unknown> = { status: 'ACTIVE' };
  readonly users: Record<Group, Set<string>> = {
    MEMBER: new Set(),
    MANAGER: new Set(),
    INVITED: new Set(),
    REQUESTED: new Set(),
    BANNED: new Set(),
  };

  apply({ type, data, userId }: ChannelEvent): unknown {
    const { MEMBER, MANAGER, INVITED, REQUESTED, BANNED } = this.users;
    switch (type) {
      case 'channel.created':
      case 'channel.rules_changed':
      case 'channel.updated':
        return Object.assign(this.fields, data);
      case 'channel.suspended':
        return (this.fields['status'] = 'SUSPENDED');
      case 'channel.restored':
        return (this.fields['status'] = 'ACTIVE');
      case 'channel.deleted':
        return (this.fields['status'] = 'DELETED');
      case 'channel.joined':
        return BANNED.has(userId) || (this.fields['access'] === 'OPEN' ? MEMBER : REQUESTED).add(userId);
      case 'channel.member_invited':
        return INVITED.add(data.memberId);
      case 'channel.member_accepted':
        INVITED.delete(data.memberId);
        return REQUESTED.delete(data.memberId) && MEMBER.add(data.memberId);
      case 'channel.member_removed':
        return [MEMBER, INVITED, REQUESTED].map((group) => group.delete(data.memberId));
      case 'channel.manager_added':
        return MANAGER.add(data.memberId);
      case 'channel.manager_removed':
        return MANAGER.delete(data.memberId);
      case 'channel.member_banned':
        return BANNED.add(data.memberId);
      case 'channel.member_unbanned':
        return BANNED.delete(data.memberId);
    }
  }
}
