import { createHash } from 'node:crypto';
import { parseHashtag } from '../../../words/entities.ts';
import type { Context } from '../../context.ts';
import { patternOf } from '../../filters/patterns.ts';
import { followedTags } from '../../followed-tags/api.ts';
import { numberOfHex } from '../ids.ts';

const numberOfText = (text: string) => numberOfHex(createHash('sha256').update(text).digest('hex'));

/** The same for all spellings that mute the same. */
export const numberOfWord = (word: string): string => numberOfText(patternOf(word));

export const tagLinkOf = (name: string, { asker }: Context) => ({ name, url: `${asker.publicUrl}/tags/${encodeURIComponent(name)}` });

export async function tagOf(name: string, context: Context) {
  const following = await followedTags.Query.followsTag(null, { tag: name }, context);
  return { id: numberOfText(parseHashtag(name)?.key ?? name), ...tagLinkOf(name, context), history: [], following };
}

/** Where posts with a muted word are left out, and where they are folded. */
export const hidingContexts = ['home', 'notifications', 'public'];
export const filterContexts = [...hidingContexts, 'thread', 'account'];

/** Such a post comes only where the site folds it, so the app is asked to fold it too. */
export function filterResultOf(word: string) {
  const filter = { id: numberOfWord(word), title: word, context: filterContexts, expires_at: null, filter_action: 'warn' };
  return { filter, keyword_matches: [word], status_matches: [] };
}
