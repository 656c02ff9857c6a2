import type { FeedPeriod, FeedSource } from '../../../../../bin/extension.d.ts';
import { limits } from '../../../../config/limits.ts';
import type { Context, NetworkServices } from '../../../model/context.ts';
import type { Candidate, Feed, FoundPost } from '../feed.ts';
import { pointsOf } from '../popularity/tally.ts';
import { loadCandidates } from './queries.ts';
import { siteSource, type FindPopular, type PopularPost, type Source } from './sources.ts';

const dayMs = 86_400_000;
export const periodMs: Readonly<Record<FeedPeriod, number>> = { DAY: dayMs, WEEK: 7 * dayMs, MONTH: 30 * dayMs };

export interface Selection extends Pick<Feed, 'period' | 'onlyPopular' | 'readsData'> {
  readonly includesChannels: boolean;
}

/** The candidates of all sources, newest first and without duplicates. The sources share `limits.feedCandidatesMax` equally. */
export async function collectCandidates(
  { services, loaders, viewerId }: Context,
  sources: readonly (Source | Extract<FeedSource, 'popular'>)[],
  selection: Selection,
): Promise<Candidate[]> {
  const count = Math.floor(limits.feedCandidatesMax / sources.length);
  const load = (viewer: typeof viewerId, some: readonly Source[]) => loadFrom(services, viewer, some, selection, count);
  const [own, site] = await Promise.all([
    load(
      viewerId,
      sources.filter((source) => source !== 'popular'),
    ),
    sources.includes('popular')
      ? services.siteCandidates.get(JSON.stringify([selection, count]), loaders.minPosition, () =>
          load(null, [siteSource(services, selection.includesChannels)]),
        )
      : [],
  ]);
  return merge([...own, ...site]).sort((a, b) => b.createdAt - a.createdAt);
}

async function loadFrom(
  { database, clock }: NetworkServices,
  viewer: Context['viewerId'],
  sources: readonly Source[],
  { period, onlyPopular = false, readsData = false }: Selection,
  count: number,
): Promise<Candidate[]> {
  const now = Math.round(clock.now());
  // The popular posts of a whole week would crowd out those of today.
  const starts = (period ? [periodMs[period]] : [periodMs.DAY, periodMs.WEEK]).map((ms) => now - ms);
  const share = Math.floor((onlyPopular ? count : count / 2) / starts.length);
  const load = (found: readonly FoundPost[]) =>
    loadCandidates(database, viewer, merge(found), { since: period ? starts[0]! : -Number.MAX_SAFE_INTEGER, readsData });

  const newest = Promise.all(sources.map(async (source) => (onlyPopular ? [] : ((await source.newest?.(count)) ?? []))));
  async function loadWith(findBest: (popular: FindPopular, since: number) => Promise<FoundPost[]>): Promise<Candidate[]> {
    const [best, others] = await Promise.all([
      Promise.all(sources.map(({ popular }) => Promise.all(popular ? starts.map((since) => findBest(popular, since)) : []))),
      newest,
    ]);
    return load(best.flatMap((lists, index) => merge([...lists.flat(), ...others[index]!]).slice(0, count)));
  }

  const lists: PopularPost[][] = [];
  let candidates = await loadWith(async (popular, since) => {
    const list = await popular(since, share);
    lists.push(list);
    return list;
  });
  if (lists.some((list) => list.length === share && isDiluted(list, candidates)))
    candidates = await loadWith(async (popular, since) => {
      const deeper = await load(await popular(since, limits.feedSearchDepth * share));
      return deeper.sort((a, b) => pointsOf(b) - pointsOf(a)).slice(0, share);
    });
  // On a quiet site, even a single reaction puts a post among the most popular.
  const pointsMin = onlyPopular ? 1 : limits.trendAccountsMin;
  return candidates.map((each) => (each.reason === 'POPULAR' && pointsOf(each) < pointsMin ? { ...each, reason: 'RECENT' } : each));
}

/**
 * Popular posts are found by their stored counts, so a wave of spam that was liked by its own accounts would push out all others, even after
 * those accounts are suspended. A list is diluted if most of its posts cannot be shown, or got into it by reactions that do not count.
 */
function isDiluted(list: readonly PopularPost[], candidates: readonly Candidate[]): boolean {
  const [ids, cutoff] = [new Set(list.map(({ id }) => id)), list.at(-1)!.reactionsMin];
  return candidates.filter((post) => ids.has(post.id) && pointsOf(post) >= cutoff).length < list.length / 2;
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
