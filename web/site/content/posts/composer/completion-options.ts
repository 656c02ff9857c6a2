import { fold } from '../../../../../src/text/fold.ts';
import { execute } from '../../../../base/api.ts';
import { locale, t } from '../../../../base/texts.ts';
import { storeUser } from '../../../model/users.ts';
import { isViewer } from '../../../model/viewer.ts';
import { findRoles, isMemberRole } from '../../channels/mentions/roles.ts';
import { type CompletionToken, withTypedCapitals } from './completion-token.ts';
import type { User } from '../../../model/fragments.generated.ts';
import { completeMentionQuery, completeHashtagQuery } from '../operations.generated.ts';
import { expectType } from '../../../../base/operation.ts';

export interface Completion {
  /** The text to insert. */
  readonly text: string;
  readonly note: string;
  readonly handle?: string;
  /** Says whether the user is in the draft's channel. */
  readonly membership?: string;
}

/** Where a draft will be posted, which decides whom to suggest. */
export interface MentionScope {
  /** The post being replied to. */
  readonly parentId?: string | undefined;
  readonly channelId?: string | undefined;
}

/** The number of suggestions that fit above a phone's keyboard. */
const completionsMax = 5;

/** The search results among which a channel's members are looked for. */
const channelCandidatesMax = 20;

export async function findCompletions({ sign, typed }: CompletionToken, scope: MentionScope, signal: AbortSignal): Promise<Completion[]> {
  const completions = await (sign === '@' ? users(typed, scope, signal) : sign === '#' ? hashtags(typed, signal) : emojis(typed));
  const isComplete = completions.length === 1 && completions[0]!.text === sign + (sign === '#' ? typed : typed.toLowerCase());
  return isComplete ? [] : completions.slice(0, completionsMax);
}

/** Lists the thread's participants first, then search results, which rank followed users first. */
async function users(text: string, { parentId = '', channelId }: MentionScope, signal: AbortSignal): Promise<Completion[]> {
  const first = channelId ? channelCandidatesMax : completionsMax + 1;
  const { post, search } = await execute(completeMentionQuery, { text, parentId, first }, signal);
  const matches = ({ handle, name }: User) => fold(` ${handle} ${handle.replaceAll(/[_.]/g, ' ')} ${name}`).includes(` ${fold(text)}`);
  const all = [
    ...(post ? [post.author, ...post.othersInTalk].filter(matches) : []),
    ...search.edges.map(({ node }) => expectType(node, 'User')),
  ];
  all.forEach(storeUser);
  const completions = [...new Map(all.map((user) => [user.handle, user])).values()]
    .filter(({ handle, viewerMutes }) => !isViewer(handle) && !viewerMutes)
    .map(({ handle, name }) => ({ text: `@${handle}`, note: name, handle }));
  return channelId && completions.length > 0 ? withMembersFirst(channelId, completions, signal) : completions;
}

async function withMembersFirst(channelId: string, completions: readonly Completion[], signal: AbortSignal): Promise<Completion[]> {
  const found = await findRoles(
    channelId,
    completions.map(({ handle }) => handle!),
    signal,
  );
  if (!found?.rolesOf.length) return [...completions];
  const members = new Set<string | undefined>(found.rolesOf.filter(isMemberRole).map(({ user }) => user.handle));
  return completions
    .map((each) => ({ ...each, membership: members.has(each.handle) ? t('mentions.isMember') : t('mentions.isOutsider') }))
    .toSorted((one, other) => Number(members.has(other.handle)) - Number(members.has(one.handle)));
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
