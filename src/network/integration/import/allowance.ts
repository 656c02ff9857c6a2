import { limits } from '../../../config/limits.ts';
import { defaultRates, type RateSettings } from '../../../config/rate-settings.ts';
import { loadAllowances } from '../../instance/rate-limits/limiter.ts';
import type { Context } from '../../model/context.ts';
import type { Usage } from './table.ts';

/**
 * How many more posts and images the viewer may import today. At the hourly rate limits, an archive would take weeks, so imports have daily
 * limits that derive from them.
 */
export async function findAllowance(
  context: Context,
  used: Usage,
  rates: RateSettings | 'off' = defaultRates,
): Promise<Record<'posts' | 'images', number>> {
  const unlimited = { posts: Infinity, images: Infinity };
  if (rates === 'off' || context.hasServerKey) return unlimited;
  const { isNew, exempt } = await loadAllowances(context, [], rates.newDays, context.services.clock.now());
  if (exempt) return unlimited;
  const index = isNew ? 1 : 0;
  return {
    posts: rates.perHour.posts[index] * limits.ownImportPostsFactor - used.posts,
    images: rates.perHour.uploads[index] * limits.ownImportImagesFactor - used.images,
  };
}
