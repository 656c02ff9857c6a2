import type { FeedPeriod, FeedSource } from '../../../../bin/extension.d.ts';
import { limits } from '../../../config/limits.ts';
import { pageRange, toConnection, type Connection, type PageArguments } from '../../../gateway/connections.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { apiError, badUserInput } from '../../../gateway/errors.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import { hint } from '../../../text/spelling-hint.ts';
import type { Context } from '../../model/context.ts';
import { waitForAtLeast, type AtLeast } from '../../model/read-your-writes.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { builtInFeeds } from './built-in.ts';
import { collectCandidates } from './candidates/collect.ts';
import { findSource } from './candidates/sources.ts';
import type { Feed } from './feed.ts';
import { openRanking, takeShown } from './rankings/open.ts';
import type { RankedPost } from './rankings/ranking.ts';
import { loadShown } from './shown.ts';
import { spreadAuthors } from './spread-authors.ts';

export interface FeedInput extends AtLeast, Pick<PageArguments, 'first' | 'after'> {
  readonly name: string;
  readonly source?: SourceInput | null;
  readonly period?: FeedPeriod | null;
  readonly includeChannels?: boolean | null;
}

interface SourceInput {
  readonly home?: boolean | null;
  readonly channel?: string | null;
  readonly tag?: string | null;
  readonly user?: string | null;
}

export interface FeedEdge extends RankedPost {
  readonly node: PostRow;
  readonly cursor: string;
}

export type FeedConnection = Omit<Connection<PostRow>, 'edges'> & { readonly edges: readonly FeedEdge[] };

/** @throws BAD_USER_INPUT, UNAUTHENTICATED, CURSOR_INVALID, CURSOR_TOO_OLD, and the errors of an extension's feed. */
export async function getFeed(context: Context, input: FeedInput): Promise<FeedConnection> {
  const { logId, caughtUp, readModel } = context.services;
  const feed = findFeed(context, input.name);
  const { count } = pageRange({ first: input.first ?? null }, 'feed', logId);
  const source = input.source ? parseSource(context, input.source) : undefined;
  const [period, includesChannels] = [input.period ?? feed.period, input.includeChannels ?? false];
  await waitForAtLeast(context, ['network'], input.atLeast);
  const position = caughtUp.positions?.get('network') ?? (await readModel.position('network'));

  const rank = () => rankFeed(context, { ...feed, period }, source, includesChannels);
  const identity = [input.name, source, period, includesChannels];
  const { ranking, offset, cursorAt } = await openRanking(context, { kind: 'feed', identity, rank }, input.after);
  // One more than the page shows whether there is another page.
  const shown = await takeShown(ranking, { offset, count: count + 1 }, (part) =>
    loadShown(context, part, ({ isRecommended }) => (isRecommended ? ['home', 'public'] : ['home'])),
  );
  const edges = shown.slice(0, count).map((post) => Object.assign(post, { cursor: cursorAt(post.rank + 1) }));
  const page = { rows: edges, hasNextPage: shown.length > count, hasPreviousPage: offset > 0, position };
  return { ...toConnection(page, logId, (edge) => edge), edges };
}

/** An extension's feed replaces a built-in one of the same name, so a later release can add feeds without breaking it. */
function findFeed({ services: { extensionFeeds } }: Context, name: string): Feed {
  const feed = extensionFeeds.get(name) ?? builtInFeeds.get(name);
  if (feed) return feed;
  const names = [...new Set([...builtInFeeds.keys(), ...extensionFeeds.keys()])];
  throw badUserInput(`There is no feed with this name${hint(name, names) || `; use ${names.join(', ')}`}`);
}

function parseSource(context: Context, { home, channel, tag, user }: SourceInput): Exclude<FeedSource, 'popular' | 'liked'> {
  const given = [
    home ? ('home' as const) : [],
    channel == null ? [] : { channel },
    tag == null ? [] : { tag },
    user == null ? [] : { user },
  ].flat();
  if (given.length !== 1) throw badUserInput('Set exactly one of "home", "channel", "tag" and "user" in "source".');
  if (home) viewerOf(context);
  return given[0]!;
}

async function rankFeed(context: Context, feed: Feed, requested: FeedSource | undefined, includesChannels: boolean): Promise<RankedPost[]> {
  countRanking(context);
  await context.services.hydration.attachCache(context.loaders);
  const sources = await Promise.all(
    (requested ? [requested] : feed.sources).map(async (wanted) => {
      const source = wanted === 'popular' ? wanted : await findSource(context, wanted, includesChannels);
      if (source === undefined && typeof requested === 'object') throw notFound(requested);
      return source ?? {};
    }),
  );
  const { period, onlyPopular = false, readsData = false } = feed;
  const candidates = await collectCandidates(context, sources, { period, onlyPopular, readsData, includesChannels });
  const scores = await feed.score(context, candidates);
  const ranked = [...candidates.keys()]
    .filter((index) => scores[index] !== null)
    .sort((a, b) => scores[b]! - scores[a]!)
    .map((index) => candidates[index]!);
  return feed.postsPerAuthor === undefined ? ranked : spreadAuthors(ranked, feed.postsPerAuthor);
}

/** The complexity of a query counts only the posts that it returns, which are few of those that a ranking reads. */
const rankingCounts = new WeakMap<Context['loaders'], number>();

function countRanking({ loaders }: Context): void {
  const count = (rankingCounts.get(loaders) ?? 0) + 1;
  rankingCounts.set(loaders, count);
  if (count > limits.feedsPerRequestMax)
    throw apiError('QUERY_TOO_COMPLEX', `One request can ask for the first pages of at most ${limits.feedsPerRequestMax} feeds.`);
}

function notFound(source: Exclude<FeedSource, string>): Error {
  return badUserInput(
    serverMessage('tag' in source ? 'error.tagInvalid' : 'user' in source ? 'error.userNotFound' : 'error.channelNotFound'),
  );
}
