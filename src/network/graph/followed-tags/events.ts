import { defineEvent, type EventType } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { parseHashtag } from '../../../text/entities.ts';

const followKey = ({ tag }: { readonly tag: string }) => (tag === '' ? [] : `hashtag ${toTagKey(tag)}`);

/** `tag` is the user's spelling, in lower case and without "#". */
export const followedTagEvents = {
  TagFollowed: defineEvent('TagFollowed', {
    generation: 4,
    fields: { tag: field.text.personal() },
    affects: ['timelines'],
    ifUndone: 'harmless',
    redaction: { rules: [{ fields: ['tag'], until: followKey, repair: ({ tag }) => tag === '' && { type: 'TagUnfollowed', tag } }] },
  }),
  TagUnfollowed: defineEvent('TagUnfollowed', {
    generation: 4,
    fields: { tag: field.text.personal() },
    affects: ['timelines'],
    ifUndone: 'harmless',
    redaction: { ends: followKey, rules: [{ fields: ['tag'], until: followKey, endsItself: true }] },
  }),
};

/** The normalized key that all spellings of a hashtag share. Empty if the hashtag has been erased. */
export function toTagKey(tag: string): string {
  return parseHashtag(tag)?.key ?? '';
}

export const followedTagEventTypes: readonly EventType[] = ['TagFollowed', 'TagUnfollowed'];
