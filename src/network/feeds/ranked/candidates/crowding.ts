import { limits } from '../../../../config/limits.ts';
import type { Candidate, FoundPost } from '../feed.ts';
import { pointsOf } from '../popularity/tally.ts';
import type { LoadCandidates } from './load.ts';
import type { FindPopular, PopularPost, Source } from './sources.ts';

// A source has room for only so many candidates. One account that posts all day could take all of it, and so could a wave of spam that was
// liked by its own accounts, even after they are suspended. A feed would then be empty for everyone who hides those posts. When that
// happens, the source is searched further back.

/** The share of a source's room that one author gets before all others have had their turn. */
const authorShare = 0.1;

/** The newest posts are read as whole rows, so they are not searched as far back as the popular ones. */
const newestDepth = 4;

export async function findVariedNewest({ newest, hasChosenAuthors }: Source, count: number): Promise<FoundPost[]> {
  const found = (await newest?.(count)) ?? [];
  if (hasChosenAuthors || splitExcess(found, count).excess.length <= count / 4) return found;
  return preferVariety(await newest!(newestDepth * count), count);
}

/** Whether most of a full list cannot be shown, owes its place to reactions that do not count, or is by a few authors. */
export function isCrowded(list: readonly PopularPost[], candidates: readonly Candidate[], { hasChosenAuthors }: Source): boolean {
  const [ids, cutoff] = [new Set(list.map(({ id }) => id)), list.at(-1)!.reactionsMin];
  const deserving = candidates.filter((post) => ids.has(post.id) && pointsOf(post) >= cutoff);
  return (hasChosenAuthors ? deserving : splitExcess(deserving, list.length).within).length < list.length / 2;
}

/** The `count` best posts by their real counts, among several times as many. `load` drops the posts that cannot be shown. */
export async function findDeserving(
  popular: FindPopular,
  { since, count }: { readonly since: number; readonly count: number },
  load: LoadCandidates,
): Promise<FoundPost[]> {
  const { within, excess } = splitExcess(await popular(since, limits.feedSearchDepth * limits.feedCandidatesMax), count);
  const loaded = await load([...within, ...excess].slice(0, limits.feedSearchDepth * count));
  return preferVariety(
    loaded.filter((post) => pointsOf(post) > 0).sort((a, b) => pointsOf(b) - pointsOf(a)),
    count,
  );
}

function preferVariety(posts: readonly FoundPost[], count: number): FoundPost[] {
  const { within, excess } = splitExcess(posts, count);
  return [...within, ...excess].slice(0, count);
}

/** Sets apart the posts that exceed their author's share of `room`. Both parts keep their order. */
function splitExcess(posts: readonly FoundPost[], room: number): Record<'within' | 'excess', FoundPost[]> {
  const counts = new Map<string, number>();
  const parts: ReturnType<typeof splitExcess> = { within: [], excess: [] };
  for (const post of posts) {
    const count = counts.get(post.authorId) ?? 0;
    counts.set(post.authorId, count + 1);
    parts[count < authorShare * room ? 'within' : 'excess'].push(post);
  }
  return parts;
}
