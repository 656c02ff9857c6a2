import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import type { Attachment } from '../../model/drafts.ts';
import { upload, uploadOf } from '../../instance/media/uploads.ts';
import type { PostImage } from './fields.ts';

export function ExistingImages({
  media,
  onChange,
}: {
  readonly media: readonly PostImage[];
  readonly onChange: (media: readonly PostImage[]) => void;
}) {
  const remove = (index: number, button: Element) => {
    button.closest('form')!.querySelector('textarea')!.focus();
    onChange(media.toSpliced(index, 1));
  };
  return (
    <ol class="attachments" aria-label={t('media.images')}>
      {media.map((image, index) => (
        <li key={image.id}>
          <div class="thumbnail" data-state="done">
            <img src={image.previewUrl} alt="" />
          </div>
          <textarea
            rows={2}
            dir="auto"
            aria-label={t('media.altText', { number: index + 1 })}
            placeholder={t('media.altTextHint')}
            value={image.description ?? ''}
            onInput={(event) => onChange(media.with(index, { ...image, description: event.currentTarget.value }))}
          />
          <div class="attachment-tools">
            <button
              class="round-button"
              type="button"
              aria-label={t('media.remove', { number: index + 1 })}
              onClick={(event) => remove(index, event.currentTarget)}
            >
              <Icon name="close" />
            </button>
          </div>
        </li>
      ))}
    </ol>
  );
}

export async function finishUpload({ key, description }: Attachment) {
  await upload(key);
  const sent = uploadOf(key);
  if (sent.state === 'done') return { id: sent.id, description };
  throw new Error('why' in sent ? sent.why : t('common.retry'));
}
