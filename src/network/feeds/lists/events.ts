import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { isTimedId } from '../../../events/ids.ts';
import type { Branded } from '../../../platform/branded.ts';
import { limits } from '../../../config/limits.ts';
import { isVisible } from '../../../text/visible-text.ts';
import { repeatEnding } from '../../model/declarations/withdrawal.ts';

export type ListId = Branded<string, 'ListId'>;

export function parseListId(text: string): ListId | undefined {
  return isTimedId(text) ? (text as ListId) : undefined;
}

export function parseListTitle(text: string): string | undefined {
  const title = text.replaceAll(/[\s\p{Cc}]+/gu, ' ').trim();
  return title.length <= limits.listTitleLengthMax && isVisible(title) ? title : undefined;
}

/** A list shows replies to users whom its owner follows, to its members, or to nobody else. The names are Mastodon's. */
export const replyPolicies = ['followed', 'list', 'none'] as const;
export type ReplyPolicy = (typeof replyPolicies)[number];
export const defaultReplyPolicy: ReplyPolicy = 'list';

export function parseReplyPolicy(value: unknown): ReplyPolicy | undefined {
  return replyPolicies.find((policy) => policy === value);
}

const titleKey = ({ listId }: { readonly listId: ListId }) => `list title ${listId}`;

const retitle = ({ listId, title }: { readonly listId: string; readonly title: string }) =>
  title === '' && { type: 'ListRenamed', listId, title: 'Untitled' };

export const listEvents = {
  ListCreated: defineEvent('ListCreated', {
    generation: 4,
    fields: { listId: field.id(parseListId), title: field.text.personal() },
    affects: [],
    ifUndone: 'harmless',
    redaction: { ends: titleKey, rules: [{ fields: ['title'], until: titleKey, repair: retitle }] },
  }),
  ListRenamed: defineEvent('ListRenamed', {
    generation: 4,
    fields: { listId: field.id(parseListId), title: field.text.personal() },
    affects: [],
    ifUndone: 'harmless',
    redaction: { ends: titleKey, rules: [{ fields: ['title'], until: titleKey, repair: retitle }] },
  }),
  ListReplyPolicyChanged: defineEvent('ListReplyPolicyChanged', {
    generation: 5,
    fields: { listId: field.id(parseListId), replyPolicy: field.oneOf(replyPolicies) },
    affects: ['subscriptions'],
    ifUndone: 'harmless',
  }),
  ListDeleted: defineEvent('ListDeleted', {
    generation: 4,
    fields: { listId: field.id(parseListId) },
    affects: ['subscriptions'],
    ifUndone: repeatEnding('list deletion', 'ListCreated', 'listId'),
    ifLost: 'harmless',
    redaction: { ends: titleKey },
  }),
  ListMemberAdded: defineEvent('ListMemberAdded', {
    generation: 4,
    fields: { listId: field.id(parseListId), memberId: field.userId },
    affects: ['subscriptions'],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
  ListMemberRemoved: defineEvent('ListMemberRemoved', {
    generation: 4,
    fields: { listId: field.id(parseListId), memberId: field.userId },
    affects: ['subscriptions'],
    ifUndone: repeatEnding('removed list member', 'ListMemberAdded', ({ listId, memberId }) => [listId, memberId].join()),
    ifLost: 'harmless',
    redaction: { placeholder: true },
  }),
};
