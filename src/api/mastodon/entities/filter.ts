import type { Filter, Keyword } from '../../../network/graph/filters/filter.ts';
import { timeOrNull } from './time.ts';

export const keywordOf = ({ id, keyword, wholeWord }: Keyword) => ({ id, keyword, whole_word: wholeWord });

export const filterOf = (filter: Filter) => ({ ...settingsOf(filter), keywords: filter.keywords.map(keywordOf), statuses: [] });

/** An entry of a status's `filtered`. `match` has only the keywords that matched. */
export function filterResultOf(match: Filter) {
  return { filter: settingsOf(match), keyword_matches: match.keywords.map(({ keyword }) => keyword), status_matches: [] };
}

/** In version 1 of the API, each keyword is a filter of its own. */
export function v1FilterOf({ contexts, expiresAt, action }: Filter, { id, keyword, wholeWord }: Keyword) {
  return {
    id,
    phrase: keyword,
    context: contexts,
    expires_at: timeOrNull(expiresAt),
    irreversible: action === 'hide',
    whole_word: wholeWord,
  };
}

function settingsOf({ id, title, contexts, expiresAt, action }: Filter) {
  return { id, title, context: contexts, expires_at: timeOrNull(expiresAt), filter_action: action };
}
