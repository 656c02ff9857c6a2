import { execute } from '../../../base/api.ts';
import { isMembersOnly } from '../../../base/site.ts';
import { t } from '../../../base/texts.ts';
import { reloadIfReachable } from '../../../ui/reload.ts';
import { showToast } from '../../../ui/toast.tsx';
import { route } from '../../navigation/router.ts';
import { membersOnlyQuery } from './operations.generated.ts';

const dayMs = 24 * 3_600_000;

let isHandling = false;

/**
 * A tab has outdated media URLs if it was opened before the site became members-only, or stays open until they expire. They are spread over
 * all cached views, so the page is reloaded, but only at the next navigation, when that interrupts nothing.
 */
export async function handleMediaError(url: string): Promise<void> {
  if (isHandling) return;
  isHandling = true;
  isHandling = await isOutdated(url).catch(() => false);
  if (!isHandling) return;
  showToast(t('membersOnly.mediaExpired'));
  const { path } = route.peek();
  route.subscribe((next) => void (next.path !== path && reloadIfReachable()));
}

async function isOutdated(url: string): Promise<boolean> {
  const signature = new URL(url).searchParams.get('signature');
  // A signature starts with the last day on which it is valid.
  if (signature !== null) return Number.parseInt(signature, 10) < Math.floor(Date.now() / dayMs);
  isMembersOnly.value = (await execute(membersOnlyQuery)).about.membersOnly;
  return isMembersOnly.value;
}
