import { mediaPerPost } from '../../../base/site.ts';
import { t } from '../../../base/texts.ts';
import { draftOf, saveDraft } from '../../model/drafts.ts';
import { newCommandId } from '../../model/mutate.ts';
import { saveFile } from './files.ts';
import { imageBytesMax } from './image-limit.ts';
import { isScalable } from './scale-image.ts';
import { isClip, tooLarge } from './send-image.ts';
import { upload } from './uploads.ts';

/** Adds images to a draft and starts uploading them. Returns a message if some were left out. */
export function attach(draftKey: string, files: readonly File[], existingCount = 0, imagesMax = mediaPerPost.peek()): string | undefined {
  const { pictures = [] } = draftOf(draftKey);
  const fitting = files.filter((file) => file.size <= imageBytesMax || isScalable(file) || isClip(file));
  const added = fitting.slice(0, Math.max(0, imagesMax - existingCount - pictures.length)).map((file) => {
    const key = newCommandId();
    saveFile(key, file);
    void upload(key);
    return { key, description: '', ...(isClip(file) && { isClip: true }) };
  });
  saveDraft(draftKey, { pictures: [...pictures, ...added] });
  if (added.length < fitting.length) return t('media.tooMany', { max: imagesMax });
  return fitting.length < files.length ? tooLarge : undefined;
}
