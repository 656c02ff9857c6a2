import { isDeepStrictEqual } from 'node:util';
import type { FilterInput, KeywordInput } from '../../../network/graph/filters/apply-input.ts';
import {
  areFilterContexts,
  filterContexts,
  isFilterAction,
  type Filter,
  type FilterContext,
  type Keyword,
} from '../../../network/graph/filters/filter.ts';
import { toPattern } from '../../../network/graph/filters/patterns.ts';
import { createFilter, deleteFilter, updateFilter, getFilters } from '../../../network/graph/filters/service/manage.ts';
import { toFilter, toKeyword, toV1Filter } from '../entities/filter.ts';
import { route, type Call } from '../route.ts';
import type { Params } from '../transport/params.ts';
import { orNotFound, invalid } from '../transport/errors.ts';
import { completeWrite } from '../complete-write.ts';

type FilterAndKeyword = readonly [Filter, Keyword];

/** Expiry times this close count as equal. To leave an expiry unchanged, apps resend the remaining time, which is slightly stale. */
const expiryToleranceMs = 60_000;

export const filterRoutes = [
  route('GET /api/v2/filters', 'read:filters', async (call) => (await loadFilters(call)).map(toFilter)),
  route('POST /api/v2/filters', 'write:filters', async (call) => toFilter(await create(call, readFilter(call.params)))),
  route('GET /api/v2/filters/:id', 'read:filters', async (call) => toFilter(await requireFilter(call))),
  route('PUT /api/v2/filters/:id', 'write:filters', async (call) =>
    toFilter(await update(call, call.params.required('id'), readFilter(call.params))),
  ),
  route('DELETE /api/v2/filters/:id', 'write:filters', (call) => remove(call, call.params.required('id'))),
  route('GET /api/v2/filters/:id/keywords', 'read:filters', async (call) => (await requireFilter(call)).keywords.map(toKeyword)),
  route('POST /api/v2/filters/:id/keywords', 'write:filters', async (call) => saveKeyword(call, await requireFilter(call))),
  route('GET /api/v2/filters/keywords/:id', 'read:filters', async (call) => toKeyword((await requireKeyword(call))[1])),
  route('PUT /api/v2/filters/keywords/:id', 'write:filters', async (call) => saveKeyword(call, ...(await requireKeyword(call)))),
  route('DELETE /api/v2/filters/keywords/:id', 'write:filters', async (call) => removeKeyword(call, ...(await requireKeyword(call)))),

  route('GET filters', 'read:filters', async (call) => (await loadKeywords(call)).map((pair) => toV1Filter(...pair))),
  route('POST filters', 'write:filters', createV1),
  route('GET filters/:id', 'read:filters', async (call) => toV1Filter(...(await requireKeyword(call)))),
  route('PUT filters/:id', 'write:filters', updateV1),
  route('DELETE filters/:id', 'write:filters', async (call) => {
    const [filter, keyword] = await requireKeyword(call);
    return filter.keywords.length > 1 ? removeKeyword(call, filter, keyword) : remove(call, filter.id);
  }),
];

const loadFilters = ({ context }: Call): Promise<Filter[]> => getFilters(context);
const requireFilter = async (call: Call): Promise<Filter> =>
  orNotFound((await loadFilters(call)).find(({ id }) => id === call.params.text('id')));

const loadKeywords = async (call: Call): Promise<FilterAndKeyword[]> =>
  (await loadFilters(call)).flatMap((filter) => filter.keywords.map((keyword) => [filter, keyword] as const));
const requireKeyword = async (call: Call): Promise<FilterAndKeyword> =>
  orNotFound((await loadKeywords(call)).find(([, { id }]) => id === call.params.text('id')));

async function create({ context }: Call, input: FilterInput): Promise<Filter> {
  // Mastodon defaults to `warn` and requires contexts. Here, a filter with neither hides posts everywhere, like a muted word.
  const action = input.action ?? (input.contexts ? 'warn' : 'hide');
  return orNotFound((await completeWrite(context, createFilter(context, { ...input, action }))).filter);
}

async function update({ context }: Call, id: string, input: FilterInput): Promise<Filter> {
  return orNotFound((await completeWrite(context, updateFilter(context, id, input))).filter);
}

async function remove({ context }: Call, id: string): Promise<object> {
  await completeWrite(context, deleteFilter(context, id));
  return {};
}

async function saveKeyword(call: Call, filter: Filter, oldKeyword?: Keyword): Promise<object> {
  const keyword = readKeyword(call.params, 'keyword', oldKeyword);
  return toKeyword(findSaved(await update(call, filter.id, { keywords: [keyword] }), keyword));
}

async function removeKeyword(call: Call, filter: Filter, { id }: Keyword): Promise<object> {
  await update(call, filter.id, { removeKeywordIds: [id] });
  return {};
}

function findSaved({ keywords }: Filter, input: KeywordInput): Keyword {
  const pattern = toPattern(input.keyword ?? '');
  return orNotFound(keywords.find(({ id }) => id === input.id) ?? keywords.find(({ keyword }) => toPattern(keyword) === pattern));
}

async function createV1(call: Call): Promise<object> {
  const keyword = readKeyword(call.params, 'phrase');
  const filter = await create(call, { ...readV1Settings(call), title: keyword.keyword, keywords: [keyword] });
  return toV1Filter(filter, findSaved(filter, keyword));
}

async function updateV1(call: Call): Promise<object> {
  const [oldFilter, oldKeyword] = await requireKeyword(call);
  const [sent, keyword] = [readV1Settings(call), readKeyword(call.params, 'phrase', oldKeyword)];
  // Version 1 shows `blur` like `warn`, so sending the form back must not change it.
  const settings = oldFilter.action === 'blur' && sent.action === 'warn' ? { ...sent, action: undefined } : sent;
  if (oldFilter.keywords.length > 1 && changesSettings(oldFilter, settings, call.context.services.clock.now()))
    throw invalid('These settings apply to several keywords. Change them on the website or in a newer app.');
  const title = oldFilter.title === oldKeyword.keyword ? keyword.keyword : undefined;
  const filter = await update(call, oldFilter.id, { ...settings, title, keywords: [keyword] });
  return toV1Filter(filter, findSaved(filter, keyword));
}

function changesSettings(filter: Filter, { action, contexts, seconds }: FilterInput, now: number): boolean {
  if ((action && action !== filter.action) || (contexts && !isDeepStrictEqual(new Set(contexts), new Set(filter.contexts)))) return true;
  if (seconds === undefined) return false;
  if (seconds === null || filter.expiresAt === null) return seconds !== filter.expiresAt;
  return Math.abs(now + seconds * 1_000 - filter.expiresAt) > expiryToleranceMs;
}

function readFilter(params: Params): FilterInput {
  const action = params.text('filter_action');
  if (action !== undefined && !isFilterAction(action)) throw invalid('"filter_action" must be warn, hide or blur.');
  const records = params.records('keywords_attributes');
  return {
    title: params.raw('title'),
    action,
    contexts: readContexts(params),
    seconds: readExpiry(params),
    keywords: records
      .filter((record) => !record.flag('_destroy') && (record.has('id') || record.has('keyword')))
      .map((record) => ({ id: record.text('id'), keyword: record.text('keyword'), wholeWord: record.flag('whole_word') })),
    removeKeywordIds: records.filter((record) => record.flag('_destroy')).flatMap((record) => record.text('id') ?? []),
  };
}

function readV1Settings({ params }: Call): FilterInput {
  const hides = params.flag('irreversible');
  return { action: hides === undefined ? undefined : hides ? 'hide' : 'warn', contexts: readContexts(params), seconds: readExpiry(params) };
}

function readKeyword(params: Params, name: string, oldKeyword?: Keyword): KeywordInput {
  return {
    id: oldKeyword?.id,
    keyword: params.text(name) ?? oldKeyword?.keyword ?? params.required(name),
    wholeWord: params.flag('whole_word'),
  };
}

function readContexts(params: Params): readonly FilterContext[] | undefined {
  if (!params.wasSent('context')) return undefined;
  const contexts = params.list('context');
  if (areFilterContexts(contexts)) return contexts;
  throw invalid(`"context" needs one or more of ${filterContexts.join(', ')}.`);
}

function readExpiry(params: Params): number | null | undefined {
  if (params.clears('expires_in')) return null;
  // Apps send a negative duration for an expired filter.
  if (/^-\d+$/.test(params.text('expires_in') ?? '')) return 0;
  const seconds = params.count('expires_in');
  return seconds === 0 ? null : seconds;
}
