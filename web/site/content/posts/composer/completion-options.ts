import { fold } from '../../../../../src/text/fold.ts';
import { execute } from '../../../../base/api.ts';
import { locale, t } from '../../../../base/texts.ts';
import { storeUser } from '../../../model/users.ts';
import { isViewer } from '../../../model/viewer.ts';
import { type CompletionToken, withTypedCapitals } from './completion-token.ts';
import type { User } from '../../../model/fragments.generated.ts';
import { completeMentionQuery, completeHashtagQuery } from '../operations.generated.ts';
import { expectType } from '../../../../base/operation.ts';

export interface Completion {
  /** The text to insert. */
  readonly text: string;
  readonly note: string;
  readonly handle?: string;
}

/** The number of suggestions that fit above a phone's keyboard. */
const completionsMax = 5;

/** `parentId` is the post being replied to, if any. */
export async function findCompletions(
  { sign, typed }: CompletionToken,
  parentId: string | undefined,
  signal: AbortSignal,
): Promise<Completion[]> {
  const completions = await (sign === '@' ? users(typed, parentId, signal) : sign === '#' ? hashtags(typed, signal) : emojis(typed));
  const isComplete = completions.length === 1 && completions[0]!.text === sign + (sign === '#' ? typed : typed.toLowerCase());
  return isComplete ? [] : completions.slice(0, completionsMax);
}

/** Lists the thread's participants first, then search results, which rank followed users first. */
async function users(text: string, parentId: string | undefined, signal: AbortSignal): Promise<Completion[]> {
  const { post, search } = await execute(completeMentionQuery, { text, parentId: parentId ?? '', first: completionsMax + 1 }, signal);
  const matches = ({ handle, name }: User) => fold(` ${handle} ${handle.replaceAll('_', ' ')} ${name}`).includes(` ${fold(text)}`);
  const all = [
    ...(post ? [post.author, ...post.othersInTalk].filter(matches) : []),
    ...search.edges.map(({ node }) => expectType(node, 'User')),
  ];
  all.forEach(storeUser);
  return [...new Map(all.map((user) => [user.handle, user])).values()]
    .filter(({ handle, viewerMutes }) => !isViewer(handle) && !viewerMutes)
    .map(({ handle, name }) => ({ text: `@${handle}`, note: name, handle }));
}

async function hashtags(text: string, signal: AbortSignal): Promise<Completion[]> {
  if (text === '') return [];
  const { search } = await execute(completeHashtagQuery, { text, first: completionsMax }, signal);
  const found = search.edges.map(({ node }) => expectType(node, 'Hashtag'));
  return found.map(({ name, postCount }) => ({
    text: `#${withTypedCapitals(name, text)}`,
    note: t('posts.count', { count: postCount, number: postCount.toLocaleString(locale) }),
  }));
}

async function emojis(typed: string): Promise<Completion[]> {
  const { findEmoji } = await import('./emoji.ts');
  return findEmoji(typed).map(({ emoji, name }) => ({ text: emoji, note: `:${name}:` }));
}
