import { t } from '../../../base/texts.ts';
import type { QuotedPost } from '../../model/types.ts';
import { filterWarningOf } from '../../graph/filters/filter-warning.ts';

export type Summarized = Pick<QuotedPost, 'contentWarning' | 'text' | 'sensitive' | 'viewerFilters'> & {
  readonly media: readonly { readonly description: string | null }[];
};

/** A plain-text summary of a post that respects content warnings and filters. */
export function summaryOf({ contentWarning, text, media, sensitive, viewerFilters }: Summarized): string {
  const filtered = filterWarningOf(viewerFilters);
  if (filtered) return filtered;
  if (media.length === 0) return contentWarning || text || t('posts.dataOnly');
  return contentWarning || text || (!sensitive && media[0]?.description) || t('media.count', { count: media.length });
}
