import { defineEvent, isText } from '../../../events/event-types.ts';
import type { EventType } from '../../../events/event-types.ts';
import { parseHashtag } from '../../../text/entities.ts';

/** `tag` is the user's spelling, in lower case and without "#". */
export type WithTag<Type> = { readonly type: Type; readonly tag: string };

export const followedTagEvents = { TagFollowed: defineTagEvent('TagFollowed'), TagUnfollowed: defineTagEvent('TagUnfollowed') };

/** The normalized key that all spellings of a hashtag share. Empty if `log copy --forget` erased the hashtag. */
export function toTagKey(tag: string): string {
  return parseHashtag(tag)?.key ?? '';
}

export const followedTagEventTypes: readonly EventType[] = ['TagFollowed', 'TagUnfollowed'];

function defineTagEvent<const Type extends string>(type: Type) {
  return defineEvent<WithTag<Type>, [string]>({
    version: 1,
    generation: 4,
    personal: ['tag'],
    toFields: ({ tag }) => [tag],
    fits: (fields) => fields.length === 1 && isText(fields[0]),
    fromFields: ([tag]) => ({ type, tag }),
  });
}
