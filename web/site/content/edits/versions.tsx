import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { fullTime } from '../../../ui/time.tsx';
import type { PostDialogProps } from '../posts/open-dialog.ts';
import { usePost } from './use-post.ts';
import { postVersionsQuery, type PostVersionsQuery } from './operations.generated.ts';
import './edits.css';

type Version = NonNullable<PostVersionsQuery['post']>['edits'][number];

export function VersionsDialog(props: PostDialogProps) {
  const post = usePost(postVersionsQuery, props);
  if (!post) return null;
  return (
    <Dialog title={t('edits.history')} onClose={props.onClose}>
      <ol class="versions">
        {post.edits.map((version, at) => (
          <li key={at}>
            <time dateTime={version.createdAt}>{fullTime(version.createdAt)}</time>
            {version.contentWarning === null ? (
              <Content {...version} />
            ) : (
              <details>
                <summary>
                  <bdi>{version.contentWarning}</bdi>
                </summary>
                <Content {...version} />
              </details>
            )}
          </li>
        ))}
      </ol>
    </Dialog>
  );
}

/** Images are shown as links, because edits change their alt text and the images may be sensitive. */
function Content({ text, language, media, pollOptions, removedMediaCount }: Version) {
  return (
    <>
      <p class="post-text" dir="auto" lang={language ?? undefined}>
        {text}
      </p>
      {pollOptions.map((option) => (
        <p key={option}>
          ○ <bdi>{option}</bdi>
        </p>
      ))}
      {media.map(({ previewUrl, description }) => (
        <a key={previewUrl} href={previewUrl} target="_blank" rel="noreferrer">
          <Icon name="image" />
          <bdi>{description ?? t('media.undescribed')}</bdi>
        </a>
      ))}
      {removedMediaCount > 0 && <small>{t('edits.imagesNotShown', { number: removedMediaCount })}</small>}
    </>
  );
}
