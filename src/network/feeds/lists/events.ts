import { defineEvent, defineIdEvent, isId, isText } from '../../../events/event-types.ts';
import { isTimedId, type UserId } from '../../../events/ids.ts';
import type { Branded } from '../../../platform/branded.ts';
import { limits } from '../../../config/limits.ts';
import { isVisible } from '../../../text/visible-text.ts';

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

export type WithReplyPolicy<Type> = { readonly type: Type; readonly listId: ListId; readonly replyPolicy: ReplyPolicy };
export type WithTitle<Type> = { readonly type: Type; readonly listId: ListId; readonly title: string };
export type WithMember<Type> = { readonly type: Type; readonly listId: ListId; readonly memberId: UserId };
type ListDeleted = { readonly type: 'ListDeleted'; readonly listId: ListId };

const titleKey = ({ listId }: { readonly listId: ListId }) => `list title ${listId}`;

export const listEvents = {
  ListCreated: defineTitleEvent('ListCreated'),
  ListRenamed: defineTitleEvent('ListRenamed'),
  ListReplyPolicyChanged: defineEvent<WithReplyPolicy<'ListReplyPolicyChanged'>, [ListId, ReplyPolicy]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ listId, replyPolicy }) => [listId, replyPolicy],
    fits: ([listId, replyPolicy, ...rest]) => isId(listId) && parseReplyPolicy(replyPolicy) !== undefined && rest.length === 0,
    fromFields: ([listId, replyPolicy]) => ({ type: 'ListReplyPolicyChanged', listId, replyPolicy }),
  }),
  ListDeleted: defineIdEvent<ListDeleted>('ListDeleted', 'listId', 4, { ends: titleKey }),
  ListMemberAdded: defineMemberEvent('ListMemberAdded'),
  ListMemberRemoved: defineMemberEvent('ListMemberRemoved'),
};

export const listTimelineEventTypes = ['ListReplyPolicyChanged', 'ListMemberAdded', 'ListMemberRemoved', 'ListDeleted'] as const;

function defineTitleEvent<const Type extends string>(type: Type) {
  return defineEvent<WithTitle<Type>, [ListId, string]>({
    version: 1,
    generation: 4,
    personal: ['title'],
    redaction: { ends: titleKey, rules: [{ fields: ['title'], until: titleKey }] },
    toFields: ({ listId, title }) => [listId, title],
    fits: ([listId, title, ...rest]) => isId(listId) && isText(title) && rest.length === 0,
    fromFields: ([listId, title]) => ({ type, listId, title }),
  });
}

function defineMemberEvent<const Type extends string>(type: Type) {
  return defineEvent<WithMember<Type>, [ListId, UserId]>({
    version: 1,
    generation: 4,
    personal: [],
    redaction: { placeholder: true },
    toFields: ({ listId, memberId }) => [listId, memberId],
    fits: (fields) => fields.length === 2 && fields.every(isId),
    fromFields: ([listId, memberId]) => ({ type, listId, memberId }),
  });
}
