import { isDeepStrictEqual } from 'node:util';
import type { Command } from '../../../../actors/decider.ts';
import { parseClientCommandId, sendCommand } from '../../../../gateway/send-command.ts';
import { asOneAction, viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import { waitForLogTail, waitForAtLeast, type AtLeast } from '../../../model/read-your-writes.ts';
import { fail, toResult, type Result } from '../../../model/result.ts';
import { recordKeyNow } from '../../../model/unrecorded-rows/record-keys.ts';
import { applyInput, hashInput, newId, type FilterInput } from '../apply-input.ts';
import { filterContexts, isFilterId, type Filter } from '../filter.ts';
import { conversionCommand, exclusiveWordsOf, listFilters, plainFilter, type ListedFilter } from '../list-filters.ts';
import { unrecordedWordGroups } from '../unrecorded-rows.ts';
import { idFromCommand, type CommandId } from '../../../../events/ids.ts';

/** The filter is missing only after a retry, if it has been deleted since. */
type FilterResult = Result<{ readonly filter?: Filter | undefined }>;

export async function getFilters(context: Context, { atLeast }: AtLeast = {}): Promise<ListedFilter[]> {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return listFilters(context.services.database, viewerId);
}

export async function createFilter(context: Context, input: FilterInput): Promise<FilterResult> {
  const { services } = context;
  // Authentication comes before validation.
  viewerOf(context);
  const blank: Filter = { id: newId(services.random), title: '', action: 'warn', contexts: filterContexts, expiresAt: null, keywords: [] };
  const filter = applyInput(blank, input, services);
  if ('error' in filter) return filter;
  return save(context, { type: 'CreateFilter', filter, replacedWords: [], inputHash: hashInput(input) }, filter, input);
}

export async function updateFilter(context: Context, id: string, input: FilterInput): Promise<FilterResult> {
  const { services } = context;
  const all = await currentFilters(context);
  const listed = all.find((each) => each.id === id);
  if (listed === undefined) return fail('filter-not-found', 'id');
  const before = plainFilter(listed);
  const filter = applyInput(before, input, services);
  if ('error' in filter) return filter;
  const action = asOneAction(context);
  const update = () => save(action, updateCommand(before, filter, hashInput(input)), filter, input);
  if (listed.storedAs === 'filter') return update();
  await recordKeyNow(services, unrecordedWordGroups, viewerOf(context));
  const converted = await convertMutedWord(action, listed, all);
  return converted.ok ? update() : converted;
}

export async function deleteFilter(context: Context, id: string, commandId?: string | null): Promise<Result> {
  const all = await currentFilters(context);
  const listed = all.find((each) => each.id === id);
  // Only the actor recognizes a retry of a deletion that has succeeded.
  if (!listed && !(commandId && isFilterId(id))) return fail('filter-not-found', 'id');
  await recordKeyNow(context.services, unrecordedWordGroups, viewerOf(context));
  const action = asOneAction(context);
  // Converting a muted word first makes the deletion safe to retry. That fails if the user has too many filters.
  if (listed && !(await convertMutedWord(action, listed, all)).ok) return unmuteWords(action, exclusiveWordsOf(listed, all), commandId);
  return toResult(await sendCommand(action, { type: 'DeleteFilter', filterId: id }, commandId), 'id');
}

async function unmuteWords(context: Context, words: readonly string[], input: string | null | undefined): Promise<Result> {
  const { commandId } = parseClientCommandId(input);
  let result: Result = { ok: true };
  for (const word of words) {
    const ofWord = commandId && idFromCommand(viewerOf(context), `${commandId} ${word}` as CommandId);
    result = toResult(await sendCommand(context, { type: 'UnmuteWord', word }, ofWord), 'keywords');
    if (!result.ok) break;
  }
  return { ...result, ...(commandId && { commandId }) };
}

async function convertMutedWord(context: Context, listed: ListedFilter, all: readonly ListedFilter[]): Promise<Result> {
  return listed.storedAs === 'muted word' ? toResult(await sendCommand(context, conversionCommand(listed, all), null), 'id') : { ok: true };
}

async function currentFilters(context: Context): Promise<ListedFilter[]> {
  const viewer = viewerOf(context);
  await waitForLogTail(context.services);
  return listFilters(context.services.database, viewer);
}

/** Includes only the differences, so that concurrent changes to other keywords are not overwritten. */
function updateCommand(before: Filter, { id: filterId, keywords, ...settings }: Filter, inputHash: string): Command {
  const oldKeywords = new Map(before.keywords.map((keyword) => [keyword.id, keyword]));
  return {
    type: 'UpdateFilter',
    filterId,
    settings: isDeepStrictEqual(before, { ...before, ...settings }) ? null : settings,
    savedKeywords: keywords.filter((keyword) => !isDeepStrictEqual(keyword, oldKeywords.get(keyword.id))),
    removedKeywordIds: [...oldKeywords.keys()].filter((id) => !keywords.some((keyword) => keyword.id === id)),
    inputHash,
  };
}

async function save(context: Context, command: Command, filter: Filter, { commandId }: FilterInput): Promise<FilterResult> {
  const result = await sendCommand(context, command, commandId);
  // On a retry, reload the filter, because the first attempt generated different ids.
  const saved =
    result.accepted && result.repeated ? (await currentFilters(context)).find(({ id }) => id === (result.filterId ?? filter.id)) : filter;
  return toResult(result, 'keywords', { filter: saved });
}
