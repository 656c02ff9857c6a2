import { defineEvent, isText, type EventType } from '../../../events/event-types.ts';
import { parseHashtag } from '../../../text/entities.ts';
import type { Redaction } from '../../../events/redaction-rules.ts';

/** `tag` is the user's spelling, in lower case and without "#". */
export type WithTag<Type> = { readonly type: Type; readonly tag: string };

const followKey = ({ tag }: WithTag<string>) => (tag === '' ? [] : `hashtag ${toTagKey(tag)}`);

export const followedTagEvents = {
  TagFollowed: defineTagEvent('TagFollowed', { rules: [{ fields: ['tag'], until: followKey }] }),
  TagUnfollowed: defineTagEvent('TagUnfollowed', { ends: followKey, rules: [{ fields: ['tag'], until: followKey, endsItself: true }] }),
};

/** The normalized key that all spellings of a hashtag share. Empty if the hashtag has been erased. */
export function toTagKey(tag: string): string {
  return parseHashtag(tag)?.key ?? '';
}

export const followedTagEventTypes: readonly EventType[] = ['TagFollowed', 'TagUnfollowed'];

function defineTagEvent<const Type extends string>(type: Type, redaction: Redaction<WithTag<NoInfer<Type>>>) {
  return defineEvent<WithTag<Type>, [string]>({
    version: 1,
    generation: 4,
    personal: ['tag'],
    redaction,
    toFields: ({ tag }) => [tag],
    fits: (fields) => fields.length === 1 && isText(fields[0]),
    fromFields: ([tag]) => ({ type, tag }),
  });
}
