import { hash } from 'node:crypto';
import { limits } from '../../../config/limits.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import type { Random } from '../../../platform/random.ts';
import { hexToNumericId } from '../../model/values/numeric-ids.ts';
import { fail, type Failure } from '../../model/result.ts';
import { checkStorable } from '../../model/values/storable.ts';
import type { UserError } from '../../model/user-errors.ts';
import { filterContexts, upsert, type Filter, type FilterAction, type FilterContext, type Keyword } from './filter.ts';
import { parseTitle } from './parse-filter.ts';
import { parseMutedWord } from './parse-word.ts';
import { toPattern } from './patterns.ts';

type Optional<Fields> = { readonly [Name in keyof Fields]?: Fields[Name] | null | undefined };

/** With an `id` it changes that keyword. Without one it adds a keyword, or changes the one that has the same text. */
export type KeywordInput = Optional<Keyword>;

/** Absent fields stay unchanged. So do null ones, except that `seconds: null` removes the expiry. */
export type FilterInput = Optional<{
  title: string;
  action: FilterAction;
  contexts: readonly FilterContext[];
  seconds: number;
  keywords: readonly KeywordInput[];
  removeKeywordIds: readonly string[];
  commandId: string;
}>;

export const newId = (random: Random): string => hexToNumericId(Buffer.from(random.bytes(8)).toString('hex'));

/**
 * Validates the input and returns the updated filter.
 * @throws BAD_USER_INPUT
 */
export function applyInput(
  before: Filter,
  input: FilterInput,
  { clock, random }: Pick<GatewayServices, 'clock' | 'random'>,
): Filter | Failure {
  const title = parseTitle(input.title ?? before.title);
  if (title === undefined) return fail('filter-title-invalid', 'title');
  const contexts = filterContexts.filter((context) => (input.contexts ?? before.contexts).includes(context));
  if (contexts.length === 0) return fail('filter-contexts-missing', 'contexts');
  const remaining = before.keywords.filter(({ id }) => !input.removeKeywordIds?.includes(id));
  const keywords = applyKeywords(remaining, input.keywords ?? [], random);
  if (typeof keywords === 'string') return fail(keywords, 'keywords');
  const { seconds } = input;
  const expiresAt = seconds === undefined ? before.expiresAt : seconds === null ? null : Math.floor(clock.now()) + seconds * 1_000;
  return { id: before.id, title, action: input.action ?? before.action, contexts, expiresAt, keywords };
}

function applyKeywords(
  before: readonly Keyword[],
  inputs: readonly KeywordInput[],
  random: Random,
): readonly Keyword[] | UserError['code'] {
  if (inputs.length > limits.filterKeywordsMax) return 'too-many-filter-keywords';
  let keywords = before;
  const byPattern = new Map(before.map((keyword) => [toPattern(keyword.keyword), keyword]));
  for (const input of inputs) {
    const byId = keywords.find(({ id }) => id === input.id);
    const text = input.keyword ?? byId?.keyword ?? '';
    checkStorable(text, 'keyword');
    const valid = parseMutedWord(text);
    if (typeof valid === 'string') return valid;
    const old = byId ?? byPattern.get(toPattern(valid.word));
    const saved = { id: old?.id ?? newId(random), keyword: valid.word, wholeWord: input.wholeWord ?? old?.wholeWord ?? true };
    if (old) byPattern.delete(toPattern(old.keyword));
    byPattern.set(toPattern(valid.word), saved);
    keywords = upsert(keywords, saved);
  }
  return keywords;
}

export function hashInput({ title, action, contexts, seconds, keywords, removeKeywordIds }: FilterInput): string {
  const keywordFields = keywords?.map(({ id, keyword, wholeWord }) => [id, keyword, wholeWord]);
  return hash('sha256', JSON.stringify([title, action, contexts, String(seconds), keywordFields, removeKeywordIds]), 'base64url');
}
