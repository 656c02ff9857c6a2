import { limits } from '../../../limits.ts';
import type { Context } from '../../context.ts';
import { filters } from '../../filters/api.ts';
import { timeOrNull } from '../entities/time.ts';
import { filterContexts, hidingContexts, numberOfWord } from '../entities/words.ts';
import { numberOfHex } from '../ids.ts';
import { notesOf } from '../notes.ts';
import { route } from '../route.ts';
import type { Call } from '../route.ts';
import type { Params } from '../transport/params.ts';
import { found, invalid, lacking } from '../transport/refusal.ts';
import { write } from '../write.ts';

// A keyword is a muted word. A filter is only a title over some of them, since apps make the filter first and add its keywords later. A word that was
// muted on the site is a filter by itself.

interface Filter {
  readonly id: string;
  readonly title: string;
  readonly until: number | null;
  readonly words: readonly string[];
}

/** With the ids of their words. */
const titles = notesOf<Filter>('filter');

export const filterRoutes = [
  route('GET /api/v2/filters', 'read:filters', async ({ context }) => (await readFilters(context)).map(filterOf)),
  route('POST /api/v2/filters', 'write:filters', async (call) => filterOf(await edit(newFilter(call), call))),
  route('GET /api/v2/filters/:id', 'read:filters', async (call) => filterOf(await filterIn(call))),
  route('PUT /api/v2/filters/:id', 'write:filters', async (call) => filterOf(await edit(await filterIn(call), call))),
  route('DELETE /api/v2/filters/:id', 'write:filters', async (call) => {
    const filter = await filterIn(call);
    await save(filter, { words: [] }, call.context);
    await titles.remove(call.context, filter.id);
    return {};
  }),
  route('GET /api/v2/filters/:id/keywords', 'read:filters', async (call) => (await filterIn(call)).words.map(keywordOf)),
  route('POST /api/v2/filters/:id/keywords', 'write:filters', async (call) => putKeyword(await filterIn(call), undefined, call)),
  route('GET /api/v2/filters/keywords/:id', 'read:filters', async (call) => keywordOf((await wordIn(call)).word)),
  route('PUT /api/v2/filters/keywords/:id', 'write:filters', async (call) => {
    const { word } = await wordIn(call);
    return putKeyword(found((await readFilters(call.context)).find(({ words }) => words.includes(word))), word, call);
  }),
  route('DELETE /api/v2/filters/keywords/:id', 'write:filters', removeWord),

  route('GET filters', 'read:filters', async ({ context }) => (await readWords(context)).map(phraseOf)),
  route('POST filters', 'write:filters', (call) => putPhrase(undefined, call)),
  route('GET filters/:id', 'read:filters', async (call) => phraseOf(await wordIn(call))),
  route('PUT filters/:id', 'write:filters', async (call) => putPhrase(await wordIn(call), call)),
  route('DELETE filters/:id', 'write:filters', removeWord),
];

interface Word {
  readonly word: string;
  readonly until: number | null;
}

const keywordOf = (word: string) => ({ id: numberOfWord(word), keyword: word, whole_word: true });

function filterOf({ id, title, until, words }: Filter) {
  return {
    id,
    title,
    context: filterContexts,
    expires_at: timeOrNull(until),
    filter_action: 'hide',
    keywords: words.map(keywordOf),
    statuses: [],
  };
}

function phraseOf({ word, until }: Word) {
  return {
    id: numberOfWord(word),
    phrase: word,
    context: filterContexts,
    expires_at: timeOrNull(until),
    irreversible: false,
    whole_word: true,
  };
}

const readWords = (context: Context) => filters.Query.mutedWords(null, {}, context);
const wordIn = async ({ params, context }: Call) =>
  found((await readWords(context)).find(({ word }) => numberOfWord(word) === params.text('id')));
const filterIn = async ({ params, context }: Call) => found((await readFilters(context)).find(({ id }) => id === params.text('id')));

async function readFilters(context: Context): Promise<Filter[]> {
  const [titled, muted] = await Promise.all([titles.read(context), readWords(context)]);
  const byId = new Map(muted.map((each) => [numberOfWord(each.word), each]));
  const all = [...titled.values()].map((filter) => ({ ...filter, words: filter.words.flatMap((id) => byId.get(id)?.word ?? []) }));
  const grouped = new Set(all.flatMap(({ words }) => words));
  for (const [id, { word, until }] of byId) {
    if (grouped.has(word)) continue;
    // A filter keeps the id of its first word, which may have left it and come back.
    if (titled.has(id)) all.find((filter) => filter.id === id)!.words.push(word);
    else all.push({ id, title: word, until, words: [word] });
  }
  return all;
}

function newFilter({ context }: Call): Filter {
  return { id: numberOfHex(Buffer.from(context.services.random.bytes(8)).toString('hex')), title: '', until: null, words: [] };
}

async function edit(filter: Filter, call: Call): Promise<Filter> {
  const { params, context } = call;
  refuseWhatIsLacking(params);
  const title = params.raw('title')?.trim() ?? filter.title;
  if (title === '' || title.length > limits.mutedWordLengthMax) throw invalid(`A title has 1 to ${limits.mutedWordLengthMax} characters.`);
  const words = new Map(filter.words.map((word) => [numberOfWord(word), word]));
  for (const record of params.records('keywords_attributes')) {
    const id = record.text('id') ?? '';
    const word = record.text('keyword') ?? words.get(id);
    words.delete(id);
    if (word === undefined || record.flag('_destroy')) continue;
    refuseWhatIsLacking(record);
    words.set(numberOfWord(word), word);
  }
  return save(filter, { title, until: untilIn(call, filter.until), words: [...words.values()] }, context);
}

async function putKeyword(filter: Filter, old: string | undefined, { params, context }: Call) {
  refuseWhatIsLacking(params);
  const word = params.required('keyword');
  await save(filter, { words: [...filter.words.filter((each) => each !== old), word] }, context);
  return keywordOf(word);
}

/** It mutes before it unmutes, so that a refused word takes none away. */
async function save(before: Filter, changes: Partial<Filter>, context: Context): Promise<Filter> {
  const filter = { ...before, ...changes };
  const ids = [...new Set(filter.words.map(numberOfWord))];
  const others = [...(await titles.read(context)).values()].filter(({ id }) => id !== filter.id);
  if (others.length >= limits.mutedWordsMax)
    throw invalid(`At most ${limits.mutedWordsMax} filters can be kept: delete another one first.`);
  for (const word of filter.words)
    if (filter.until !== before.until || !before.words.includes(word)) await mute({ word, until: filter.until }, context);
  const kept = new Set([...ids, ...others.flatMap(({ words }) => words)]);
  for (const word of before.words) if (!kept.has(numberOfWord(word))) await write(context, filters.Mutation.unmuteWord, { word });
  await titles.set(context, filter.id, { ...filter, words: ids });
  return filter;
}

async function putPhrase(old: Word | undefined, call: Call) {
  refuseWhatIsLacking(call.params);
  const phrase = { word: call.params.required('phrase'), until: untilIn(call, old?.until ?? null) };
  await mute(phrase, call.context);
  if (old && numberOfWord(old.word) !== numberOfWord(phrase.word)) await removeWord(call);
  return phraseOf(phrase);
}

function mute({ word, until }: Word, context: Context) {
  const seconds = until && Math.ceil((until - context.services.clock.now()) / 1_000);
  return write(context, filters.Mutation.muteWord, { word, seconds });
}

async function removeWord(call: Call) {
  await write(call.context, filters.Mutation.unmuteWord, { word: (await wordIn(call)).word });
  return {};
}

function untilIn({ params, context }: Call, before: number | null): number | null {
  const seconds = params.count('expires_in');
  if (seconds) return context.services.clock.now() + seconds * 1_000;
  return params.names('expires_in') ? null : before;
}

function refuseWhatIsLacking(params: Params): void {
  const isNarrow = params.has('context') && !hidingContexts.every((place) => params.list('context').includes(place));
  if (isNarrow || (params.text('filter_action') ?? 'hide') !== 'hide' || params.flag('whole_word') === false)
    throw lacking('other filters than those that hide whole words everywhere: choose all contexts, "hide" and "whole word"');
}
