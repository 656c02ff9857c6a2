import { isDeepStrictEqual } from 'node:util';
import type { Command } from '../../../../actors/decider.ts';
import { sendCommand, viewerOf } from '../../../../gateway/context.ts';
import { waitForLogTail, waitForPosition } from '../../../model/read-your-writes.ts';
import type { Context } from '../../../model/context.ts';
import { payloadOf, refused } from '../../../model/payloads.ts';
import type { Payload } from '../../../model/graphql/payload.ts';
import { applyInput, hashOfInput, newId } from '../apply-input.ts';
import type { FilterInput } from '../apply-input.ts';
import { deleteUnconverted, fitsWordGroup, isUpgrading, saveAsWordGroup } from '../during-upgrade.ts';
import { filterContexts, isFilterId } from '../filter.ts';
import type { Filter } from '../filter.ts';
import { conversionOf, listFilters, plainFilter } from '../list-filters.ts';
import type { ListedFilter } from '../list-filters.ts';
import { deleteWordGroup } from '../word-groups.ts';

interface FilterPayload extends Payload {
  readonly filter?: Filter | undefined;
}

export async function createFilter(context: Context, input: FilterInput): Promise<FilterPayload> {
  const { services } = context;
  viewerOf(context);
  const blank: Filter = { id: newId(services.random), title: '', action: 'warn', contexts: filterContexts, expiresAt: null, keywords: [] };
  const filter = applyInput(blank, input, services);
  if ('code' in filter) return { userErrors: [filter] };
  if (isUpgrading(services) && fitsWordGroup(filter)) return saveAsWordGroup(context, filter, await currentFilters(context));
  return save(context, { type: 'CreateFilter', filter, replacedWords: [], inputHash: hashOfInput(input) }, filter, input);
}

export async function updateFilter(context: Context, id: string, input: FilterInput): Promise<FilterPayload> {
  const { services } = context;
  const all = await currentFilters(context);
  const listed = all.find((each) => each.id === id);
  if (listed === undefined) return refused('filter-not-found', 'input', 'id');
  const before = plainFilter(listed);
  const filter = applyInput(before, input, services);
  if ('code' in filter) return { userErrors: [filter] };
  if (listed.storedAs !== 'filter') {
    if (isUpgrading(services) && fitsWordGroup(filter)) return saveAsWordGroup(context, filter, all);
    const converted = await sendCommand(context, conversionOf(listed, all), null);
    if (!converted.accepted) return refused(converted.rejection, 'input', 'id');
    await waitForPosition(services, ['network'], converted.position);
    await deleteWordGroup(services.database, viewerOf(context), id);
  }
  return save(context, updateCommand(before, filter, hashOfInput(input)), filter, input);
}

export async function deleteFilter(context: Context, id: string, commandId?: string | null): Promise<Payload> {
  const all = await currentFilters(context);
  const listed = all.find((each) => each.id === id);
  // Only the actor recognizes a retry of a deletion that has succeeded.
  if (!listed && !(commandId && isFilterId(id))) return refused('filter-not-found', 'input', 'id');
  if (listed && listed.storedAs !== 'filter') {
    // Converting it first makes the deletion atomic and safe to retry.
    const isConverted = !isUpgrading(context.services) && (await sendCommand(context, conversionOf(listed, all), null)).accepted;
    if (!isConverted) return deleteUnconverted(context, listed, all);
  }
  // A group that a conversion has left behind would reappear.
  await deleteWordGroup(context.services.database, viewerOf(context), id);
  return payloadOf(await sendCommand(context, { type: 'DeleteFilter', filterId: id }, commandId), 'id');
}

async function currentFilters(context: Context): Promise<ListedFilter[]> {
  const viewer = viewerOf(context);
  await waitForLogTail(context.services);
  return listFilters(context.services.database, viewer);
}

/** Names only what differs, so that parallel requests about other keywords are not undone. */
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

async function save(context: Context, command: Command, filter: Filter, { commandId }: FilterInput): Promise<FilterPayload> {
  const result = await sendCommand(context, command, commandId);
  const payload = payloadOf(result, 'keywords');
  if (!result.accepted) return payload;
  if (!result.repeated) return { ...payload, filter };
  // The first attempt chose other ids.
  return { ...payload, filter: (await currentFilters(context)).find(({ id }) => id === (result.filterId ?? filter.id)) };
}
