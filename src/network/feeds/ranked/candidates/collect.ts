import type { FeedPeriod, FeedSource } from '../../../../../bin/extension.d.ts';
import { limits } from '../../../../config/limits.ts';
import type { Context } from '../../../model/context.ts';
import type { Candidate, Feed, FoundPost } from '../feed.ts';
import { pointsOf } from '../popularity/tally.ts';
import { findDeserving, findVariedNewest, isCrowded } from './crowding.ts';
import { loadThroughCache, type LoadCandidates } from './load.ts';
import { readCandidates } from './queries.ts';
import { siteSource, type PopularPost, type Source } from './sources.ts';

const dayMs = 86_400_000;
const periodMs: Readonly<Record<FeedPeriod, number>> = { DAY: dayMs, WEEK: 7 * dayMs, MONTH: 30 * dayMs };

export interface Selection extends Pick<Feed, 'period' | 'onlyPopular' | 'readsData'> {
  readonly includesChannels: boolean;
}

/** The candidates of all sources, newest first and without duplicates. The sources share `limits.feedCandidatesMax` equally. */
export async function collectCandidates(
  context: Context,
  sources: readonly (Source | Extract<FeedSource, 'popular'>)[],
  selection: Selection,
): Promise<Candidate[]> {
  const count = Math.floor(limits.feedCandidatesMax / sources.length);
  const { services, loaders } = context;
  const { readsData = false } = selection;
  const collect = (some: readonly Source[], load: LoadCandidates) => collectFrom(some, { ...selection, count }, services.clock.now(), load);
  const [own, site] = await Promise.all([
    collect(
      sources.filter((source) => source !== 'popular'),
      loadThroughCache(context, readsData),
    ),
    sources.includes('popular')
      ? services.siteCandidates.get(JSON.stringify([selection, count]), loaders.minPosition, () =>
          collect([siteSource(services, selection.includesChannels)], (found) => readCandidates(services.database, null, found, readsData)),
        )
      : [],
  ]);
  return merge([...own, ...site]).sort((a, b) => b.createdAt - a.createdAt);
}

/** `count` is the room of each source. */
async function collectFrom(
  sources: readonly Source[],
  { period, onlyPopular = false, count }: Selection & { readonly count: number },
  now: number,
  loadAny: LoadCandidates,
): Promise<Candidate[]> {
  // The popular posts of a whole week would crowd out those of today.
  const starts = (period ? [periodMs[period]] : [periodMs.DAY, periodMs.WEEK]).map((ms) => Math.round(now) - ms);
  const share = Math.floor((onlyPopular ? count : count / 2) / starts.length);
  const load: LoadCandidates = async (found) => (await loadAny(merge(found))).filter(({ createdAt }) => !period || createdAt >= starts[0]!);

  const lists = sources.flatMap((source) => starts.map((since) => ({ source, since })));
  const [newest, popular] = await Promise.all([
    Promise.all(sources.map(async (source) => (onlyPopular ? [] : findVariedNewest(source, count)))),
    Promise.all(sources.map((source) => findPopularSince(source, starts, share))).then((each) => each.flat()),
  ]);
  const fill = (best: readonly FoundPost[][]) =>
    sources.flatMap((source, at) =>
      merge([...best.filter((_, index) => lists[index]!.source === source).flat(), ...newest[at]!]).slice(0, count),
    );

  let candidates = await load(fill(popular));
  const crowded = popular.map((list, index) => list.length === share && isCrowded(list, candidates, lists[index]!.source));
  if (crowded.includes(true)) {
    const better = lists.map(async ({ source, since }, index) =>
      crowded[index] ? findDeserving(source.popular!, { since, count: share }, load) : popular[index]!,
    );
    candidates = await load(fill(await Promise.all(better)));
  }
  // On a quiet site, even a single reaction puts a post among the most popular.
  const pointsMin = onlyPopular ? 1 : limits.trendAccountsMin;
  return candidates.map((each) => (each.reason === 'POPULAR' && pointsOf(each) < pointsMin ? { ...each, reason: 'RECENT' } : each));
}

/** One list for each of `starts`, of which the last is the earliest. If that list is not full, it contains all posts of the others. */
async function findPopularSince({ popular }: Source, starts: readonly number[], count: number): Promise<PopularPost[][]> {
  const longest = (await popular?.(starts.at(-1)!, count)) ?? [];
  const shorter = starts.slice(0, -1).map(async (since) => (longest.length < count ? [] : popular!(since, count)));
  return [...(await Promise.all(shorter)), longest];
}

const precedence = ['FOLLOWED', 'REPOSTED', 'LIKED', 'POPULAR', 'RECENT'] satisfies FoundPost['reason'][];

/** A post that several sources have found gets the most personal reason, and is a recommendation only if it is one in all of them. */
function merge<Post extends FoundPost>(posts: readonly Post[]): Post[] {
  const byId = new Map<string, Post>();
  for (const post of posts) {
    const other = byId.get(post.id);
    if (other === undefined) byId.set(post.id, post);
    else
      byId.set(post.id, {
        ...(precedence.indexOf(post.reason) < precedence.indexOf(other.reason) ? post : other),
        isRecommended: post.isRecommended && other.isRecommended,
        likedByFollows: Math.max(post.likedByFollows, other.likedByFollows),
      });
  }
  return [...byId.values()];
}
