import { closeTopOverlay } from '../../../base/overlays.ts';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import type { Post } from '../../model/fragments.generated.ts';
import './join-to-reply.css';

/** Leads to the channel's page, which says what joining means. That page may already be open behind a dialog. */
export function JoinToReply({ post: { channel } }: { readonly post: Post }) {
  if (!channel?.name) return <p class="join-to-reply">{t('threads.closed')}</p>;
  return (
    <p class="join-to-reply">
      {t('channels.joinToReply')}
      <a class="button small" href={siteUrl(`/channels/${channel.id}`)} onClick={closeTopOverlay}>
        {t('channels.view')}
      </a>
    </p>
  );
}
