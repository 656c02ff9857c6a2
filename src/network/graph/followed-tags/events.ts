import { defineEvent, isText } from '../../../events/event-types.ts';
import type { EventType } from '../../../events/event-types.ts';
import { parseHashtag } from '../../../text/entities.ts';

/** `tag`: as the user wrote it, in lower case and without "#". */
export type WithTag<Type> = { readonly type: Type; readonly tag: string };

export const followedTagEvents = { TagFollowed: withTag('TagFollowed'), TagUnfollowed: withTag('TagUnfollowed') };

/** The same for all ways to write a tag. Empty for one that a copy of the log has forgotten. */
export function keyOfTag(tag: string): string {
  return parseHashtag(tag)?.key ?? '';
}

export const changesTags: readonly EventType[] = ['TagFollowed', 'TagUnfollowed'];

function withTag<const Type extends string>(type: Type) {
  return defineEvent<WithTag<Type>, [string]>({
    version: 1,
    generation: 4,
    personal: ['tag'],
    toFields: ({ tag }) => [tag],
    fits: (fields) => fields.length === 1 && isText(fields[0]),
    fromFields: ([tag]) => ({ type, tag }),
  });
}
