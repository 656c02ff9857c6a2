import { defineEvent, type EventType } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { parseTopic, everyoneTag, parseFollowedTag } from '../../../text/tags.ts';
import { repeatEnding } from '../../model/declarations/withdrawal.ts';

/** Version 1 of the events knows only hashtags. */
const isBeyondHashtags = (tag: string): boolean => tag === everyoneTag || parseTopic(tag) !== undefined;

const versions = {
  version: 2,
  generation: 6,
  oldest: ({ tag }: { readonly tag: string }) => (isBeyondHashtags(tag) ? { version: 2, generation: 6 } : { version: 1, generation: 4 }),
  upcasters: { 1: (fields: readonly unknown[]) => fields },
};

const followKey = ({ tag }: { readonly tag: string }) => (tag === '' ? [] : `hashtag ${toTagKey(tag)}`);

/** `tag` is the user's spelling, in lower case and without "#". From version 2, it can also be a topic or `everyoneTag`. */
export const followedTagEvents = {
  TagFollowed: defineEvent('TagFollowed', {
    ...versions,
    fields: { tag: field.text.personal() },
    affects: ['timelines'],
    ifUndone: 'harmless',
    redaction: { rules: [{ fields: ['tag'], until: followKey, repair: ({ tag }) => tag === '' && { type: 'TagUnfollowed', tag } }] },
  }),
  TagUnfollowed: defineEvent('TagUnfollowed', {
    ...versions,
    fields: { tag: field.text.personal() },
    affects: ['timelines'],
    ifUndone: repeatEnding('unfollowed hashtag', 'TagFollowed', ({ tag }) => toTagKey(tag as string)),
    ifLost: 'harmless',
    redaction: { ends: followKey, rules: [{ fields: ['tag'], until: followKey, endsItself: true }] },
  }),
};

/** The normalized key that all spellings of a hashtag share. Empty if the hashtag has been erased. */
export function toTagKey(tag: string): string {
  return parseFollowedTag(tag)?.key ?? '';
}

export const followedTagEventTypes: readonly EventType[] = ['TagFollowed', 'TagUnfollowed'];
