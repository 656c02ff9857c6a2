import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';

export const filterErrors = {
  'filter-not-found': serverMessage('error.filterNotFound'),
  'too-many-filters': serverMessage('error.tooManyFilters', { max: limits.filtersMax }),
  'too-many-filter-keywords': serverMessage('error.tooManyFilterKeywords', { max: limits.filterKeywordsMax }),
  'too-many-muted-words': serverMessage('error.tooManyMutedWords', { max: limits.mutedWordsMax }),
  'filter-title-invalid': serverMessage('error.filterTitleInvalid', { max: limits.mutedWordLengthMax }),
  'filter-contexts-missing': serverMessage('error.filterContextsMissing'),
  'word-invalid': serverMessage('error.wordInvalid', { max: limits.mutedWordLengthMax }),
  'word-is-expression': serverMessage('error.wordIsExpression'),
};
