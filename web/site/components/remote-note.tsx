import { t } from '../../base/texts.ts';
import { Icon } from '../../ui/icon.tsx';
import './remote-note.css';

/** Says that this site knows only part of a remote profile or thread, and links to the original. */
export function RemoteNote({ kind, url }: { readonly kind: 'profile' | 'post'; readonly url: string }) {
  return (
    <p class="remote-note">
      <Icon name="globe" />
      <span>
        {kind === 'profile' ? t('fediverse.partialProfile') : t('fediverse.partialPost')}{' '}
        <a href={url} target="_blank" rel="noopener noreferrer nofollow ugc">
          {t('fediverse.openOriginal')}
        </a>
      </span>
    </p>
  );
}
