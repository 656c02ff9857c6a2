import type { UserId } from '../../events/ids.ts';
import { conversationOf, type ConversationId, type MessageSent } from '../../network/messaging/direct-messages/events.ts';

interface Group {
  /** The members at the recovery point. */
  readonly members: Set<UserId>;
  revision: number;
  /** For each user who is out at the end of the log, the message after the point that says so. */
  departures?: Map<UserId, string>;
}

/** Follows the groups that exist at the recovery point. No single stream shows who is in one (see `groups/tables.ts`). */
export class GroupMembers {
  readonly #groups = new Map<ConversationId, Group>();

  /** Takes every message in the order of the log. */
  apply(message: MessageSent, sender: UserId, isKept: boolean): void {
    const { to, change, messageId } = message;
    if (to.length < 2 && change === undefined) return;
    const id = conversationOf(message, sender);
    if (isKept && !this.#groups.has(id)) this.#groups.set(id, { members: new Set([sender, ...to]), revision: 0 });
    const group = this.#groups.get(id);
    if (group === undefined || change === undefined || change.kind === 'rename') return;
    if (change.kind !== 'add') {
      const userId = change.kind === 'leave' ? sender : change.userId;
      if (isKept) group.members.delete(userId);
      else (group.departures ??= new Map()).set(userId, messageId);
    } else if (change.revision > group.revision) {
      group.revision = change.revision;
      for (const userId of change.userIds) {
        if (isKept) group.members.add(userId);
        else group.departures?.delete(userId);
      }
    }
  }

  /** For each message that permanently ends a membership, the members that its group had at the recovery point. */
  lastingDepartures(): Map<string, ReadonlySet<UserId>> {
    const lasting = new Map<string, ReadonlySet<UserId>>();
    for (const { members, departures = [] } of this.#groups.values())
      for (const [userId, messageId] of departures) if (members.has(userId)) lasting.set(messageId, members);
    return lasting;
  }
}
