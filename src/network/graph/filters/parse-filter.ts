import { parseString, storableText } from '../../../actors/decider.ts';
import { isRecord } from '../../../platform/json.ts';
import { limits } from '../../../config/limits.ts';
import { areFilterContexts, isFilterAction, isFilterId, type Filter, type FilterSettings, type Keyword } from './filter.ts';
import { parseMutedWord } from './parse-word.ts';

// Parses filters from JSON that comes from another node or from an export. Each function returns undefined for malformed input.

export function parseFilter(json: unknown, toKeyword = parseKeyword): Filter | undefined {
  if (!isRecord(json) || !isFilterId(json['id'])) return undefined;
  const [settings, keywords] = [parseSettings(json), parseList(json['keywords'], toKeyword)];
  return settings && keywords && { id: json['id'], ...settings, keywords };
}

export function parseSettings(json: unknown): FilterSettings | undefined {
  if (!isRecord(json)) return undefined;
  const { action, contexts, expiresAt } = json;
  const title = parseString(json['title'], parseTitle);
  const isExpiry = expiresAt === null || (typeof expiresAt === 'number' && new Date(expiresAt).getTime() === expiresAt);
  if (!title || !isFilterAction(action) || !areFilterContexts(contexts) || !isExpiry) return undefined;
  return { title, action, contexts: [...new Set(contexts)], expiresAt };
}

export function parseTitle(input: string): string | undefined {
  const title = input.trim();
  return title !== '' && title.length <= limits.mutedWordLengthMax ? storableText(title) : undefined;
}

export function parseKeyword(json: unknown): Keyword | undefined {
  const stored = parseStoredKeyword(json);
  const valid = parseMutedWord(stored?.keyword ?? '');
  return stored && typeof valid !== 'string' ? { ...stored, keyword: valid.word } : undefined;
}

/** Skips the rules for new words, which may have changed since this one was muted. */
export function parseStoredKeyword(json: unknown): Keyword | undefined {
  if (!isRecord(json)) return undefined;
  const { id, wholeWord } = json;
  const keyword = parseString(json['keyword'], storableText);
  return isFilterId(id) && keyword && typeof wholeWord === 'boolean' ? { id, keyword, wholeWord } : undefined;
}

function parseList<Item>(json: unknown, parse: (item: unknown) => Item | undefined): Item[] | undefined {
  if (!Array.isArray(json) || json.length > limits.filterKeywordsMax) return undefined;
  const items = json.map((item) => parse(item));
  return items.every((item) => item !== undefined) ? items : undefined;
}
