import { headlineOf } from '../../../../src/i18n/moderation.ts';
import { t } from '../../../base/texts.ts';
import type { Entry } from './operations.generated.ts';

/** Adds the kind of entry that only the website describes. */
export function entryHeadline({ kind, ...entry }: Omit<Parameters<typeof headlineOf>[0], 'kind'> & Pick<Entry, 'kind'>): string {
  return kind === 'HANDLE_CHANGED' ? t('moderationLog.handleChanged') : headlineOf({ kind, ...entry }, t);
}
