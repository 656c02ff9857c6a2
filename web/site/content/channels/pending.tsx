import { useEffect } from 'preact/hooks';
import { execute, token } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Badge } from '../../components/badge.tsx';
import { pendingChannels } from '../../model/unread.ts';
import { pendingChannelCountQuery } from './pending.generated.ts';

export async function refreshPendingChannels(): Promise<void> {
  const requestToken = token.peek();
  if (requestToken === null) return;
  const found = await execute(pendingChannelCountQuery).catch(() => undefined);
  if (found && requestToken === token.peek()) pendingChannels.value = found.pendingChannelCount;
}

/** Links to invitations and requests to join that are still open, even if their notifications were read long ago. */
export function PendingChannelsLink() {
  useEffect(() => void refreshPendingChannels(), []);
  if (pendingChannels.value === 0) return null;
  return (
    <p class="requests-link">
      <a class="button small main" href={siteUrl('/channels')}>
        {t('channels.pending')}
        <Badge count={pendingChannels.value} />
      </a>
    </p>
  );
}
