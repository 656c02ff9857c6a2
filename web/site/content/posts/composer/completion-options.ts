import { fold } from '../../../../../src/text/fold.ts';
import { ask } from '../../../../base/api.ts';
import { locale, t } from '../../../../base/texts.ts';
import { keepPerson } from '../../../model/users.ts';
import type { Person } from '../../../model/types.ts';
import { isViewer } from '../../../model/viewer.ts';
import type { Begun } from './completion-token.ts';
import { hashtagsQuery, peopleQuery } from './documents.ts';

export interface Offer {
  /** What is inserted. */
  readonly text: string;
  readonly note: string;
  readonly handle?: string;
}

interface Found<Node> {
  readonly search: { readonly edges: readonly { readonly node: Node }[] };
}

/** So many fit above the keyboard of a phone. */
const offersMax = 5;

/** `answered`: the id of a post. */
export async function findOffers({ sign, typed }: Begun, answered: string | undefined, signal: AbortSignal): Promise<Offer[]> {
  const offers = await (sign === '@' ? people(typed, answered, signal) : sign === '#' ? hashtags(typed, signal) : emojis(typed));
  const isComplete = offers.length === 1 && offers[0]!.text === sign + typed.toLowerCase();
  return isComplete ? [] : offers.slice(0, offersMax);
}

/** Those of this talk, then as the search ranks them: whom one follows before others. */
async function people(text: string, answered: string | undefined, signal: AbortSignal): Promise<Offer[]> {
  type Answer = Found<Person> & { post: { author: Person; othersInTalk: Person[] } | null };
  const { post, search } = await ask<Answer>(peopleQuery, { text, answered: answered ?? '', first: offersMax + 1 }, signal);
  const fits = ({ handle, name }: Person) => fold(` ${handle} ${handle.replaceAll('_', ' ')} ${name}`).includes(` ${fold(text)}`);
  const all = [...(post ? [post.author, ...post.othersInTalk].filter(fits) : []), ...search.edges.map(({ node }) => node)];
  all.forEach(keepPerson);
  return [...new Map(all.map((person) => [person.handle, person])).values()]
    .filter(({ handle, viewerMutes }) => !isViewer(handle) && !viewerMutes)
    .map(({ handle, name }) => ({ text: `@${handle}`, note: name, handle }));
}

async function hashtags(text: string, signal: AbortSignal): Promise<Offer[]> {
  if (text === '') return [];
  const { search } = await ask<Found<{ tag: string; postCount: number }>>(hashtagsQuery, { text, first: offersMax }, signal);
  return search.edges.map(({ node }) => ({
    text: `#${node.tag}`,
    note: t('{number} post|{number} posts::{count}', { count: node.postCount, number: node.postCount.toLocaleString(locale) }),
  }));
}

async function emojis(typed: string): Promise<Offer[]> {
  const { findEmoji } = await import('./emoji.ts');
  return findEmoji(typed).map(({ emoji, name }) => ({ text: emoji, note: `:${name}:` }));
}
