import { t } from '../../../base/texts.ts';
import type { QuotedPost } from '../../model/types.ts';
import { filterWarningOf } from '../../graph/filters/filter-warning.ts';
import { mentionRangesOf } from '../../model/mentions.ts';
import { withCurrentHandles } from '../../model/current-handles.ts';

export type Summarized = Pick<QuotedPost, 'contentWarning' | 'text' | 'sensitive' | 'viewerFilters'> & {
  /** With the id, mentions show their users' current handles. */
  readonly id?: string;
  readonly media: readonly { readonly description: string | null }[];
};

/** A plain-text summary of a post that respects content warnings and filters. */
export function summaryOf({ id, contentWarning, text: written, media, sensitive, viewerFilters }: Summarized): string {
  const filtered = filterWarningOf(viewerFilters);
  if (filtered) return filtered;
  const text = withCurrentHandles({ text: written, mentionRanges: (id ? mentionRangesOf({ id, text: written }) : undefined) ?? [] });
  if (media.length === 0) return contentWarning || text || t('posts.dataOnly');
  return contentWarning || text || (!sensitive && media[0]?.description) || t('media.count', { count: media.length });
}
