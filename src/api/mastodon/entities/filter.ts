import type { Filter, Keyword } from '../../../network/graph/filters/filter.ts';
import { formatTimeOrNull } from './time.ts';

export const toKeyword = ({ id, keyword, wholeWord }: Keyword) => ({ id, keyword, whole_word: wholeWord });

export const toFilter = (filter: Filter) => ({ ...toFilterSettings(filter), keywords: filter.keywords.map(toKeyword), statuses: [] });

/** An entry of a status's `filtered`. `match` has only the keywords that matched. */
export function toFilterResult(match: Filter) {
  return { filter: toFilterSettings(match), keyword_matches: match.keywords.map(({ keyword }) => keyword), status_matches: [] };
}

/** In version 1 of the API, each keyword is a filter of its own. */
export function toV1Filter({ contexts, expiresAt, action }: Filter, { id, keyword, wholeWord }: Keyword) {
  return {
    id,
    phrase: keyword,
    context: contexts,
    expires_at: formatTimeOrNull(expiresAt),
    irreversible: action === 'hide',
    whole_word: wholeWord,
  };
}

function toFilterSettings({ id, title, contexts, expiresAt, action }: Filter) {
  return { id, title, context: contexts, expires_at: formatTimeOrNull(expiresAt), filter_action: action };
}
