import { limits } from '../../../config/limits.ts';

export const filterErrors = {
  'filter-not-found': 'This filter does not exist.',
  'too-many-filters': `You can have at most ${limits.filtersMax} filters. Delete one first.`,
  'too-many-filter-keywords': `Your filters can have at most ${limits.filterKeywordsMax} keywords in total.`,
  'too-many-muted-words': `At most ${limits.mutedWordsMax} words can be muted: unmute another one first.`,
  'filter-title-invalid': `The title of a filter must have 1 to ${limits.mutedWordLengthMax} characters.`,
  'filter-contexts-missing': 'Choose at least one place where the filter applies.',
  'word-invalid': `A muted word has a letter, digit or emoji, and at most ${limits.mutedWordLengthMax} characters.`,
  'word-is-expression': 'Regular expressions and wildcards do not work here. Mute each word or phrase by itself.',
};
