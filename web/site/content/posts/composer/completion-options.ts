import { fold } from '../../../../../src/text/fold.ts';
import { execute } from '../../../../base/api.ts';
import { locale, t } from '../../../../base/texts.ts';
import { storeUser } from '../../../model/users.ts';
import { isViewer } from '../../../model/viewer.ts';
import type { CompletionToken } from './completion-token.ts';
import type { User } from '../../../model/fragments.generated.ts';
import { completeMentionQuery, completeHashtagQuery } from '../operations.generated.ts';
import { expectType } from '../../../../base/operation.ts';

export interface Completion {
  /** What is inserted. */
  readonly text: string;
  readonly note: string;
  readonly handle?: string;
}

/** So many fit above the keyboard of a phone. */
const offersMax = 5;

/** `parentId`: the id of a post. */
export async function findCompletions(
  { sign, typed }: CompletionToken,
  parentId: string | undefined,
  signal: AbortSignal,
): Promise<Completion[]> {
  const offers = await (sign === '@' ? people(typed, parentId, signal) : sign === '#' ? hashtags(typed, signal) : emojis(typed));
  const isComplete = offers.length === 1 && offers[0]!.text === sign + typed.toLowerCase();
  return isComplete ? [] : offers.slice(0, offersMax);
}

/** Those of this talk, then as the search ranks them: whom one follows before others. */
async function people(text: string, parentId: string | undefined, signal: AbortSignal): Promise<Completion[]> {
  const { post, search } = await execute(completeMentionQuery, { text, parentId: parentId ?? '', first: offersMax + 1 }, signal);
  const fits = ({ handle, name }: User) => fold(` ${handle} ${handle.replaceAll('_', ' ')} ${name}`).includes(` ${fold(text)}`);
  const all = [
    ...(post ? [post.author, ...post.othersInTalk].filter(fits) : []),
    ...search.edges.map(({ node }) => expectType(node, 'User')),
  ];
  all.forEach(storeUser);
  return [...new Map(all.map((person) => [person.handle, person])).values()]
    .filter(({ handle, viewerMutes }) => !isViewer(handle) && !viewerMutes)
    .map(({ handle, name }) => ({ text: `@${handle}`, note: name, handle }));
}

async function hashtags(text: string, signal: AbortSignal): Promise<Completion[]> {
  if (text === '') return [];
  const { search } = await execute(completeHashtagQuery, { text, first: offersMax }, signal);
  const found = search.edges.map(({ node }) => expectType(node, 'Hashtag'));
  return found.map(({ tag, postCount }) => ({
    text: `#${tag}`,
    note: t('posts.count', { count: postCount, number: postCount.toLocaleString(locale) }),
  }));
}

async function emojis(typed: string): Promise<Completion[]> {
  const { findEmoji } = await import('./emoji.ts');
  return findEmoji(typed).map(({ emoji, name }) => ({ text: emoji, note: `:${name}:` }));
}
