import { batch, signal, type Signal } from '@preact/signals';
import { execute } from '../../base/api.ts';
import { postMentionsQuery, type Mentions } from './mentions.generated.ts';

// Finds out whom a post mentions, with a query of its own for the posts that contain an "@". In the fragment `Post`, `mentionRanges` would
// exceed the limits on a thread's complexity and on a subscription's tokens, and every post in a timeline would pay for it.

export type MentionRanges = Mentions['mentionRanges'];

interface PostText {
  readonly id: string;
  readonly text: string;
}

interface Lookup extends PostText {
  readonly ranges: Signal<MentionRanges | undefined>;
  isStale: boolean;
}

/** The server's limit on the ids in one query. */
const batchSize = 100;

/** The keys include the text, because an edit moves the ranges. */
const lookups = new Map<string, Lookup>();
const waiting: Lookup[] = [];

/** Returns undefined until the server has responded. Lookups from one render are batched. */
export function mentionRangesOf({ id, text }: PostText): MentionRanges | undefined {
  if (!/[@\uff20]/.test(text)) return [];
  const key = `${id} ${text}`;
  let lookup = lookups.get(key);
  if (!lookup) lookups.set(key, (lookup = { id, text, ranges: signal(undefined), isStale: true }));
  if (lookup.isStale && waiting.push(lookup) === 1) setTimeout(() => void lookUp());
  lookup.isStale = false;
  return lookup.ranges.value;
}

async function lookUp(): Promise<void> {
  while (waiting.length > 0) {
    const asked = waiting.splice(0, batchSize);
    const found = await execute(postMentionsQuery, { ids: asked.map(({ id }) => id) }).catch(() => undefined);
    batch(() =>
      asked.forEach((lookup, at) => {
        const post = found?.posts[at];
        if (found) lookup.ranges.value = post?.text === lookup.text ? post.mentionRanges : [];
        else lookup.isStale = true;
      }),
    );
  }
}

/** Makes each post look up its mentions again when it is next rendered. */
export function expireMentions(): void {
  for (const lookup of lookups.values()) lookup.isStale = true;
}

export function clearMentions(): void {
  lookups.clear();
}
