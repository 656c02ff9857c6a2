import { accept, defineCommand, parseString, reject, storableText, type CommandDefinition } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { limits } from '../../../config/limits.ts';
import { hasMoreGraphemes, isVisible } from '../../../text/visible-text.ts';
import { createCharge, directCharge, type Charge } from '../../instance/rate-limits/charges.ts';
import type { UserId } from '../../../events/ids.ts';
import { areOtherMembers, messageCharges, parseStanding, replyWithMessageId, type SendMessage } from '../direct-messages/commands.ts';
import { parseConversationId, parseMessageId, type ConversationId } from '../direct-messages/events.ts';
import { isGroupChange, type GroupChange, subjectsOf } from './change.ts';

export type ChangeGroup = Pick<SendMessage, 'messageId' | 'to' | 'text' | 'standing' | 'silentRecipients'> & {
  readonly type: 'ChangeGroup';
  readonly conversationId: ConversationId;
  readonly change: GroupChange;
};

const changeGroup: CommandDefinition<ChangeGroup, object, 'conversation-closed' | 'group-name-invalid'> = {
  type: 'ChangeGroup',
  rateLimit: { charges: changeCharges },
  format: 8,
  parse({ to, change, ...body }) {
    const messageId = parseString(body['messageId'], parseMessageId);
    const conversationId = parseString(body['conversationId'], parseConversationId);
    const text = parseString(body['text'], storableText);
    const standing = parseStanding(body['standing']);
    if (!messageId || !conversationId || text === undefined || !standing || !areOtherMembers(to)) return undefined;
    if (!isGroupChange(change) || !areOtherMembers(subjectsOf(change))) return undefined;
    return { type: 'ChangeGroup', messageId, conversationId, to, text, standing, change };
  },
  fingerprintFields: ({ conversationId, change, text }) => [
    conversationId,
    change.kind,
    change.kind === 'add' || change.kind === 'remove' ? subjectsOf(change).toSorted() : text,
  ],
  conflictKey: () => undefined,
  decide({ messageId, conversationId, to, text, standing, change }) {
    if (standing === 'closed') return reject('conversation-closed');
    if (!isValidName(text)) return reject('group-name-invalid');
    const line = { type: 'MessageSent', messageId, to, text, conversationId, change } as const;
    return change.kind === 'leave' ? accept(line, { type: 'ConversationArchived', conversationId, messageId }) : accept(line);
  },
  replyFields: replyWithMessageId,
};

const allowGroupRejoin = defineCommand('AllowGroupRejoin', {
  rateLimit: 'own-counter',
  format: 7,
  fields: { conversationId: field.id(parseConversationId), allowed: field.boolean },
  fingerprint: ['conversationId', 'allowed'],
  conflictKey: ({ conversationId }) => conversationId,
  decide: ({ conversationId, allowed }) => accept({ type: allowed ? 'GroupRejoinAllowed' : 'GroupRejoinForbidden', conversationId }),
});

/** An empty name removes the current one. */
export function isValidName(name: string): boolean {
  return (
    name === '' ||
    (Buffer.byteLength(name) <= limits.groupNameBytesMax && !hasMoreGraphemes(name, limits.groupNameGraphemesMax) && isVisible(name))
  );
}

/** Adding someone costs as much as a first message to them. Leaving and removing are always possible. */
function changeCharges(command: ChangeGroup, sender: UserId): Charge[] {
  const { change, standing } = command;
  if (change.kind === 'leave' || change.kind === 'remove') return [];
  const charges = messageCharges(command, sender);
  if (change.kind === 'rename') return charges;
  const mentions = standing === 'answered' ? [createCharge('mentions', sender, change.userIds.length)] : [];
  return [...charges, ...mentions, ...change.userIds.map((added) => directCharge(sender, added))];
}

export const groupCommands = {
  initial: {},
  rejections: ['group-name-invalid'],
  commands: [changeGroup, allowGroupRejoin],
  handlers: {},
} as const;
