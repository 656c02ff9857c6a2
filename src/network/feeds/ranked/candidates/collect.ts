import type { FeedPeriod, FeedSource } from '../../../../../bin/extension.d.ts';
import { limits } from '../../../../config/limits.ts';
import type { Context, NetworkServices } from '../../../model/context.ts';
import type { Candidate, Feed, FoundPost } from '../feed.ts';
import { pointsOf } from '../popularity/tally.ts';
import { loadCandidates } from './queries.ts';
import { siteSource, type Source } from './sources.ts';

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
  async function find({ popular, newest }: Source): Promise<FoundPost[]> {
    const share = Math.floor((onlyPopular ? count : count / 2) / starts.length);
    const best = popular ? merge((await Promise.all(starts.map((since) => popular(since, share)))).flat()) : [];
    return newest && !onlyPopular ? [...best, ...(await newest(count - best.length))] : best;
  }
  const found = merge((await Promise.all(sources.map(find))).flat());
  const candidates = await loadCandidates(database, viewer, found, { since: period ? starts[0]! : -Number.MAX_SAFE_INTEGER, readsData });
  // Only reactions that count make a post popular.
  return candidates.map((each) => (each.reason === 'POPULAR' && pointsOf(each) === 0 ? { ...each, reason: 'RECENT' } : each));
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
