import { t } from '../../../base/texts.ts';

export function PlayError({ remoteUrl }: { readonly remoteUrl: string | null }) {
  return (
    <>
      {t('clips.loadFailed')}{' '}
      {remoteUrl && (
        <a href={remoteUrl} target="_blank" rel="noopener noreferrer nofollow ugc">
          {t('clips.openOriginal')}
        </a>
      )}
    </>
  );
}
