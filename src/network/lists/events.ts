import { defineEvent, eventAbout, isId, isText } from '../../events/event-types.ts';
import { isTimedId } from '../../events/ids.ts';
import type { Branded, UserId } from '../../events/ids.ts';
import { limits } from '../../limits.ts';
import { isVisible } from '../../visible-text.ts';

export type ListId = Branded<string, 'ListId'>;

export function parseListId(text: string): ListId | undefined {
  return isTimedId(text) ? (text as ListId) : undefined;
}

export function parseListTitle(text: string): string | undefined {
  const title = text.replaceAll(/[\s\p{Cc}]+/gu, ' ').trim();
  return title.length <= limits.listTitleLengthMax && isVisible(title) ? title : undefined;
}

export type WithTitle<Type> = { readonly type: Type; readonly listId: ListId; readonly title: string };
export type WithMember<Type> = { readonly type: Type; readonly listId: ListId; readonly memberId: UserId };
type ListDeleted = { readonly type: 'ListDeleted'; readonly listId: ListId };

export const listEvents = {
  ListCreated: withTitle('ListCreated'),
  ListRenamed: withTitle('ListRenamed'),
  ListDeleted: eventAbout<ListDeleted>('ListDeleted', 'listId', 4),
  ListMemberAdded: withMember('ListMemberAdded'),
  ListMemberRemoved: withMember('ListMemberRemoved'),
};

export const changesMembers = ['ListMemberAdded', 'ListMemberRemoved', 'ListDeleted'] as const;

function withTitle<const Type extends string>(type: Type) {
  return defineEvent<WithTitle<Type>, [ListId, string]>({
    version: 1,
    generation: 4,
    personal: ['title'],
    toFields: ({ listId, title }) => [listId, title],
    fits: ([listId, title, ...rest]) => isId(listId) && isText(title) && rest.length === 0,
    fromFields: ([listId, title]) => ({ type, listId, title }),
  });
}

function withMember<const Type extends string>(type: Type) {
  return defineEvent<WithMember<Type>, [ListId, UserId]>({
    version: 1,
    generation: 4,
    personal: [],
    toFields: ({ listId, memberId }) => [listId, memberId],
    fits: (fields) => fields.length === 2 && fields.every(isId),
    fromFields: ([listId, memberId]) => ({ type, listId, memberId }),
  });
}
