import type { Command } from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { ClusterView } from '../../../gateway/context.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { Context } from '../../model/context.ts';
import { toResult } from '../../model/result.ts';
import type { Result } from '../../model/result.ts';
import { filterEvents } from './events.ts';
import { filterContexts } from './filter.ts';
import type { Filter } from './filter.ts';
import { exclusiveWordsOf } from './list-filters.ts';
import type { ListedFilter } from './list-filters.ts';
import { deleteWordGroup, mutedWordId, saveWordGroup } from './word-groups.ts';

// Filter events cannot be appended until every node in the cluster can read them. During a rolling upgrade, the filters that older nodes
// support are stored as word groups (see `word-groups.ts`).

export function isUpgrading({ cluster }: { readonly cluster: Pick<ClusterView, 'nodes'> }): boolean {
  return cluster.nodes().some(({ understands }) => understands.events < filterEvents.FilterSaved.generation);
}

export function fitsWordGroup({ action, contexts, keywords }: Filter): boolean {
  const hidesEverywhere = action === 'hide' && (['home', 'notifications', 'public'] as const).every((each) => contexts.includes(each));
  return hidesEverywhere && keywords.every(({ wholeWord }) => wholeWord);
}

export async function saveAsWordGroup(
  context: Context,
  db: Queryable,
  filter: Filter,
  all: readonly ListedFilter[],
): Promise<Result<{ readonly filter: Filter }>> {
  const { clock } = context.services;
  const before = all.find(({ id }) => id === filter.id);
  if (!before && all.length >= limits.filtersMax) return { ok: false, error: { code: 'too-many-filters', field: [] } };
  const { expiresAt: until } = filter;
  const timing = until === null ? {} : { term: { until, seconds: Math.ceil((until - clock.now()) / 1_000) } };
  const keywords = filter.keywords.map((each) => ({ ...each, id: mutedWordId(each.keyword) }));
  const remainingIds = new Set(keywords.map(({ id }) => id));
  const dropped = (before ? exclusiveWordsOf(before, all) : []).filter((word) => !remainingIds.has(mutedWordId(word)));
  const mutes = keywords
    .filter(({ keyword }) => before?.expiresAt !== until || !before.mutedWords.includes(keyword))
    .map(({ keyword }): Command => ({ type: 'MuteWord', word: keyword, ...timing }));
  // Muting comes first, so that a rejected word removes nothing.
  const result = await sendAll(context, [...mutes, ...dropped.map(unmute)]);
  if (!result.ok) return result;
  await saveWordGroup(db, viewerOf(context), filter);
  return { ...result, filter: { ...filter, contexts: filterContexts, keywords } };
}

export async function deleteUnconverted(
  context: Context,
  db: Queryable,
  filter: ListedFilter,
  all: readonly ListedFilter[],
): Promise<Result> {
  const result = await sendAll(context, exclusiveWordsOf(filter, all).map(unmute));
  if (result.ok) await deleteWordGroup(db, viewerOf(context), filter.id);
  return result;
}

const unmute = (word: string): Command => ({ type: 'UnmuteWord', word });

async function sendAll(context: Context, commands: readonly Command[]): Promise<Result> {
  let result: Result = { ok: true };
  for (const command of commands) {
    result = toResult(await sendCommand(context, command, null), 'keywords');
    if (!result.ok) break;
  }
  return result;
}
