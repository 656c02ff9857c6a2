import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { FilePicker } from './file-picker.tsx';
import { useClipLimits } from './upload-limits.ts';
// Loaded with the composer, because an import would fail if a video is attached while offline.
import './send-clip.ts';

/** A file picker hides a file whose type the system does not know, unless its extension is listed. */
const extensions = ['.mov', '.mkv', '.m4v', '.3gp', '.m4a', '.opus', '.flac'];

/** Opens the file picker of a post or message. It offers video and audio unless the site is known to reject them. */
export function AttachButton({ onFiles }: { readonly onFiles: (files: readonly File[]) => void }) {
  const limits = useClipLimits();
  return (
    <FilePicker
      class="round-button"
      label={limits === null ? t('clips.addImagesOnly') : t('clips.add')}
      from="many"
      otherTypes={limits === null ? [] : [...(limits?.mimeTypes ?? ['video/*', 'audio/*']), ...extensions]}
      onFiles={onFiles}
    >
      <Icon name="image" />
    </FilePicker>
  );
}
