import { test } from 'vitest';
import { annRegistered, given } from '../../../support/given.ts';

const removal = { kind: 'hashtag', name: 'spam', removed: true } as const;
const remove = (changesNothing: boolean) => given(annRegistered).when({ type: 'ModerateTrend', ...removal, changesNothing });

test('records a removal', () => remove(false).isAcceptedWith({ type: 'TrendModerated', ...removal }));

test('ignores the removal of an entry that is already removed', () => remove(true).isAcceptedWithNothingToRecord());
