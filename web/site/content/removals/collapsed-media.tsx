import { t } from '../../../base/texts.ts';
import type { RemovedPost } from './operations.generated.ts';

/** The attachments of a reported or removed post. */
export function CollapsedMedia({ media }: Pick<RemovedPost, 'media'>) {
  if (media.length === 0) return null;
  return (
    <details>
      <summary>{t('moderation.imageCount', { count: media.length })}</summary>
      {media.map(({ url, description, playback }) => (
        <figure key={url}>
          {playback ? (
            <video src={playback.url} poster={url} controls playsInline preload="none" />
          ) : (
            <img src={url} alt="" loading="lazy" />
          )}
          <figcaption dir="auto">{description}</figcaption>
        </figure>
      ))}
    </details>
  );
}
