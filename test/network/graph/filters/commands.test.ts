import { describe, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import type { FilterSettings, Keyword } from '../../../../src/network/graph/filters/filter.ts';
import { annRegistered, given } from '../../../support/given.ts';

const word = 'finale';
const muted = { type: 'WordMuted', word, until: null } as const;
const mutedBriefly = { ...muted, until: 60_000 };
const unmuted = { type: 'WordUnmuted', word } as const;

const idOf = (n: number): string => `1${String(n).padStart(17, '0')}`;
const filterId = idOf(0);
const settings: FilterSettings = { title: 'Spoilers', action: 'warn', contexts: ['home'], expiresAt: null };
const keyword: Keyword = { id: idOf(1), keyword: word, wholeWord: true };
const saved = { type: 'FilterSaved', filterId, ...settings } as const;
const deleted = { type: 'FilterDeleted', filterId } as const;
const keywordSaved = { type: 'FilterKeywordSaved', filterId, ...keyword } as const;
const keywordRemoved = { type: 'FilterKeywordRemoved', filterId, id: keyword.id } as const;

function otherFilterWithKeywords(count: number) {
  const otherId = idOf(2);
  const keywords = Array.from({ length: count }, (_, n) => ({
    ...keywordSaved,
    filterId: otherId,
    id: idOf(100 + n),
    keyword: `word${n}`,
  }));
  return [{ ...saved, filterId: otherId }, ...keywords];
}

describe('MuteWord', () => {
  const mute = { type: 'MuteWord', word } as const;
  const muteBriefly = { ...mute, term: { seconds: 60, until: 60_000 } };

  test('mutes a word permanently or temporarily', () => {
    given(annRegistered).when(mute).isAcceptedWith(muted);
    given(annRegistered).when(muteBriefly).isAcceptedWith(mutedBriefly);
  });

  test('replaces the expiry time', () => {
    given(annRegistered, muted).when(muteBriefly).isAcceptedWith(mutedBriefly);
    given(annRegistered, mutedBriefly).when(mute).isAcceptedWith(muted);
  });

  test('records nothing for the same word and expiry time, ignoring case', () => {
    given(annRegistered, mutedBriefly).when(muteBriefly).isAcceptedWithNothingToRecord();
    given(annRegistered, muted)
      .when({ ...mute, word: 'FINALE' })
      .isAcceptedWithNothingToRecord();
  });

  test('limits the number of words, but still allows changes at the limit', () => {
    const others = Array.from({ length: limits.mutedWordsMax - 1 }, (_, n) => ({ ...muted, word: `word${n}` }));
    given(annRegistered, ...others)
      .when(mute)
      .isAcceptedWith(muted);
    const atLimit = given(annRegistered, ...others, muted);
    atLimit.when({ ...mute, word: 'ending' }).isRejectedWith('too-many-muted-words');
    atLimit.when(muteBriefly).isAcceptedWith(mutedBriefly);
  });
});

describe('UnmuteWord', () => {
  const unmute = { type: 'UnmuteWord', word } as const;
  const expire = { ...unmute, due: 60_000 };

  test('lifts a permanent or temporary mute', () => {
    given(annRegistered, muted).when(unmute).isAcceptedWith(unmuted);
    given(annRegistered, mutedBriefly).when(unmute).isAcceptedWith(unmuted);
  });

  test('records nothing if the word is not muted', () => {
    given(annRegistered).when(unmute).isAcceptedWithNothingToRecord();
    given(annRegistered, muted, unmuted).when(unmute).isAcceptedWithNothingToRecord();
  });

  test('expires a mute, unless it was extended or made permanent', () => {
    given(annRegistered, mutedBriefly).when(expire).isAcceptedWith(unmuted);
    given(annRegistered, mutedBriefly, { ...muted, until: 90_000 })
      .when(expire)
      .isAcceptedWithNothingToRecord();
    given(annRegistered, mutedBriefly, muted).when(expire).isAcceptedWithNothingToRecord();
  });
});

describe('CreateFilter', () => {
  const create = {
    type: 'CreateFilter',
    filter: { id: filterId, ...settings, keywords: [keyword] },
    replacedWords: [],
    inputHash: 'hash',
  } as const;

  test('records the filter and its keywords once', () => {
    given(annRegistered).when(create).isAcceptedWith(saved, keywordSaved);
    given(annRegistered, saved, keywordSaved).when(create).isAcceptedWithNothingToRecord();
  });

  test('unmutes the words that the filter replaces', () => {
    given(annRegistered, muted)
      .when({ ...create, replacedWords: [word] })
      .isAcceptedWith(saved, keywordSaved, unmuted);
  });

  test('limits the number of filters', () => {
    const others = Array.from({ length: limits.filtersMax }, (_, n) => ({ ...saved, filterId: idOf(100 + n) }));
    given(annRegistered, ...others.slice(1))
      .when(create)
      .isAcceptedWith(saved, keywordSaved);
    given(annRegistered, ...others)
      .when(create)
      .isRejectedWith('too-many-filters');
  });

  test('limits the number of keywords across all filters', () => {
    given(annRegistered, ...otherFilterWithKeywords(limits.filterKeywordsMax - 1))
      .when(create)
      .isAcceptedWith(saved, keywordSaved);
    given(annRegistered, ...otherFilterWithKeywords(limits.filterKeywordsMax))
      .when(create)
      .isRejectedWith('too-many-filter-keywords');
  });
});

describe('UpdateFilter', () => {
  const update = { type: 'UpdateFilter', filterId, settings: null, savedKeywords: [], removedKeywordIds: [], inputHash: 'hash' } as const;
  const removeKeyword = { ...update, removedKeywordIds: [keyword.id] };

  test('replaces the settings', () => {
    given(annRegistered, saved)
      .when({ ...update, settings: { ...settings, action: 'hide' } })
      .isAcceptedWith({ ...saved, action: 'hide' });
  });

  test('adds a keyword', () => {
    given(annRegistered, saved)
      .when({ ...update, savedKeywords: [keyword] })
      .isAcceptedWith(keywordSaved);
  });

  test('removes a keyword once', () => {
    given(annRegistered, saved, keywordSaved).when(removeKeyword).isAcceptedWith(keywordRemoved);
    given(annRegistered, saved, keywordSaved, keywordRemoved).when(removeKeyword).isAcceptedWithNothingToRecord();
  });

  test('still finds a keyword after it and the settings were changed', () => {
    given(annRegistered, saved, keywordSaved, { ...keywordSaved, wholeWord: false }, { ...saved, action: 'hide' })
      .when(removeKeyword)
      .isAcceptedWith(keywordRemoved);
  });

  test('records nothing for an empty update', () => {
    given(annRegistered, saved).when(update).isAcceptedWithNothingToRecord();
  });

  test('is rejected for an unknown filter', () => {
    given(annRegistered).when(update).isRejectedWith('filter-not-found');
  });

  describe('at the keyword limit', () => {
    const atLimit = given(annRegistered, ...otherFilterWithKeywords(limits.filterKeywordsMax - 1), saved, keywordSaved);
    const another = { ...keyword, id: idOf(3), keyword: 'ending' };

    test('changes or replaces a keyword', () => {
      atLimit.when({ ...update, savedKeywords: [{ ...keyword, wholeWord: false }] }).isAcceptedWith({ ...keywordSaved, wholeWord: false });
      atLimit.when({ ...removeKeyword, savedKeywords: [another] }).isAcceptedWith({ ...keywordSaved, ...another }, keywordRemoved);
    });

    test('rejects another keyword, even if an unknown one is removed', () => {
      const add = { ...update, savedKeywords: [another] };
      atLimit.when(add).isRejectedWith('too-many-filter-keywords');
      atLimit.when({ ...add, removedKeywordIds: [idOf(4)] }).isRejectedWith('too-many-filter-keywords');
    });
  });
});

describe('DeleteFilter', () => {
  const remove = { type: 'DeleteFilter', filterId } as const;

  test('deletes the filter', () => {
    given(annRegistered, saved).when(remove).isAcceptedWith(deleted);
  });

  test('is rejected for an unknown or deleted filter', () => {
    given(annRegistered).when(remove).isRejectedWith('filter-not-found');
    given(annRegistered, saved, deleted).when(remove).isRejectedWith('filter-not-found');
  });
});
