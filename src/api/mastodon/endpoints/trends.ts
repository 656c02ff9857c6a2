import { listTrendingHashtags, listTrendingPosts, type TrendsInput } from '../../../network/feeds/trends/service/read.ts';
import type { Context } from '../../../network/model/context.ts';
import { toPostStatus } from '../entities/status.ts';
import { toTrendingTag } from '../entities/tag.ts';
import { linkToId, parseLimit } from '../pagination.ts';
import { publicRoute, type Call } from '../route.ts';

export const trendRoutes = [
  publicRoute('GET trends', 'read:statuses', tags),
  publicRoute('GET trends/tags', 'read:statuses', tags),
  publicRoute('GET trends/statuses', 'read:statuses', statuses),
];

async function tags(call: Call): Promise<object[]> {
  return Promise.all((await readPage(call, listTrendingHashtags, 10)).map((hashtag) => toTrendingTag(hashtag, call.context)));
}

async function statuses(call: Call): Promise<object[]> {
  return Promise.all((await readPage(call, listTrendingPosts, 20)).map((post) => toPostStatus(post, call.context)));
}

async function readPage<Row>(call: Call, list: (context: Context, input: TrendsInput) => Promise<Row[]>, size: number): Promise<Row[]> {
  const [limit, offset] = [parseLimit(call, size), call.params.count('offset') ?? 0];
  const rows = await list(call.context, { first: limit + 1, offset });
  if (rows.length > limit) call.reply.header('link', linkToId(call, 'next', 'offset', String(offset + limit)));
  return rows.slice(0, limit);
}
