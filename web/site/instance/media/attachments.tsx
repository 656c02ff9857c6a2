import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { loadFile } from './files.ts';
import type { Attachment } from '../../model/drafts.ts';
import { uploadAgain, uploadOf, type Upload } from './uploads.ts';
import { useObjectUrl } from './file-picker.tsx';
import './attachments.css';

const descriptionMax = 1_500;
const graphemes = new Intl.Segmenter(undefined, { granularity: 'grapheme' });
const excessOf = (description: string): number => [...graphemes.segment(description)].length - descriptionMax;

/** Returns false if the upload was rejected or the alt text is too long. */
export function isPostable({ key, description }: Attachment): boolean {
  return uploadOf(key).state !== 'refused' && excessOf(description) <= 0;
}

interface AttachmentsProps {
  readonly pictures: readonly Attachment[];
  readonly onChange: (pictures: readonly Attachment[]) => void;
}

/** A draft's images with their alt text fields. */
export function Attachments({ pictures, onChange }: AttachmentsProps) {
  // Reordering drops focus, after which typing would trigger keyboard shortcuts.
  const focused = useRef<HTMLElement | null>(null);
  useLayoutEffect(() => {
    focused.current?.focus({ preventScroll: true });
    focused.current = null;
  });
  const move = (from: number, to: number) => {
    if (!pictures[to]) return;
    focused.current = document.activeElement as HTMLElement | null;
    onChange(pictures.with(from, pictures[to]).with(to, pictures[from]!));
  };
  if (pictures.length === 0) return null;
  return (
    <ol class="attachments" aria-label={t('media.images')}>
      {pictures.map((image, index) => (
        <li key={image.key}>
          <Thumbnail image={image} number={index + 1} />
          <textarea
            rows={2}
            dir="auto"
            aria-label={t(image.isClip ? 'clips.descriptionOf' : 'media.altText', { number: index + 1 })}
            placeholder={t(image.isClip ? 'clips.descriptionHint' : 'media.altTextHint')}
            hidden={uploadOf(image.key).state === 'refused'}
            value={image.description}
            onInput={(event) => onChange(pictures.with(index, { ...image, description: event.currentTarget.value }))}
          />
          <div class="attachment-state" role="status">
            <State image={image} />
          </div>
          <div class="attachment-tools">
            {pictures.length > 1 && (
              <>
                <Tool
                  icon="up"
                  label={t(image.isClip ? 'clips.moveUp' : 'media.moveUp', { number: index + 1 })}
                  isDisabled={index === 0}
                  onClick={() => move(index, index - 1)}
                />
                <Tool
                  icon="down"
                  label={t(image.isClip ? 'clips.moveDown' : 'media.moveDown', { number: index + 1 })}
                  isDisabled={index === pictures.length - 1}
                  onClick={() => move(index, index + 1)}
                />
              </>
            )}
            <Tool
              icon="close"
              label={t(image.isClip ? 'clips.remove' : 'media.remove', { number: index + 1 })}
              onClick={() => onChange(pictures.toSpliced(index, 1))}
            />
          </div>
        </li>
      ))}
    </ol>
  );
}

/** Previews the local file, so that it appears immediately and works offline. The browser may be unable to decode a video, so that waits for its poster. */
export function Thumbnail({ image: { key, isClip }, number }: { readonly image: Attachment; readonly number: number }) {
  const upload = uploadOf(key);
  const [file, setFile] = useState<Blob>();
  const [isBroken, setBroken] = useState(false);
  // Retry on each state change, because another tab may still be storing the file.
  useEffect(() => void (file ?? loadFile(key).then(setFile)), [key, upload.state]);
  const url = useObjectUrl(isClip ? undefined : file) ?? (upload.state === 'done' ? upload.previewUrl : undefined);
  const isShown = url && !isBroken && upload.state !== 'refused';
  return (
    <div class="thumbnail" data-state={upload.state}>
      {isShown ? (
        <img src={url} alt="" decoding="async" draggable={false} onError={() => setBroken(true)} />
      ) : (
        <Icon name={upload.state === 'refused' ? 'warning' : isClip ? 'play' : 'image'} />
      )}
      {isShown && isClip && (
        <span class="image-overlay">
          <Icon name="play" />
        </span>
      )}
      {'part' in upload && (
        <progress class="progress" aria-label={isClip ? describeProgress(upload) : t('media.uploading', { number })} value={upload.part} />
      )}
    </div>
  );
}

function State({ image: { key, description, isClip } }: { readonly image: Attachment }) {
  const upload = uploadOf(key);
  const excess = excessOf(description);
  if (upload.state === 'refused') {
    return (
      <p class="error">
        {upload.why}{' '}
        {!upload.isPermanent && (
          <button type="button" onClick={() => uploadAgain(key)}>
            {t('common.retry')}
          </button>
        )}
      </p>
    );
  }
  if (excess > 0) return <p class="error">{t('media.altTextTooLong', { count: excess })}</p>;
  if (upload.state === 'waiting')
    return (
      <p>
        {upload.why} {t('connection.retrying')}
      </p>
    );
  if (isClip && 'part' in upload) return <p>{describeProgress(upload)}</p>;
  return description.trim() === '' ? <span>{t('media.noAltText')}</span> : null;
}

const describeProgress = ({ state }: Upload): string => (state === 'processing' ? t('clips.processing') : t('clips.uploading'));

interface ToolProps {
  readonly icon: 'up' | 'down' | 'close';
  readonly label: string;
  readonly isDisabled?: boolean;
  readonly onClick: () => void;
}

function Tool({ icon, label, isDisabled = false, onClick }: ToolProps) {
  return (
    <button class="round-button" type="button" aria-label={label} title={label} aria-disabled={isDisabled} onClick={onClick}>
      <Icon name={icon} />
    </button>
  );
}
