import { computed } from '@preact/signals';
import { t } from '../../../base/texts.ts';
import { withRealType } from './file-type.ts';
import { saveFile } from './files.ts';
import { newCommandId } from '../../model/mutate.ts';
import { isScalable, imageBytesMax } from './scale-image.ts';
import { isClip, tooLarge } from './send-image.ts';
import { keepOnlyUploads, upload } from './uploads.ts';
import { drafts, draftOf, saveDraft, type Draft } from '../../model/drafts.ts';
import { pendingPosts, type PendingPost } from '../../model/outbox.ts';

const imagesMax = 4;

/** Adds images to a draft and starts uploading them. Returns a message if some were left out. */
export async function attach(draftKey: string, chosen: readonly File[], existingCount = 0): Promise<string | undefined> {
  const files = await Promise.all(chosen.map(withRealType));
  const { pictures = [] } = draftOf(draftKey);
  const fitting = files.filter((file) => file.size <= imageBytesMax || isScalable(file) || isClip(file));
  const added = fitting.slice(0, imagesMax - existingCount - pictures.length).map((file) => {
    const key = newCommandId();
    saveFile(key, file);
    void upload(key);
    return { key, description: '', ...(isClip(file) && { isClip: true }) };
  });
  saveDraft(draftKey, { pictures: [...pictures, ...added] });
  if (added.length < fitting.length) return t('media.tooMany', { max: imagesMax });
  return fitting.length < files.length ? tooLarge : undefined;
}

export function keysOf({ pictures = [] }: PendingPost | Draft): string[] {
  return pictures.map(({ key }) => key);
}

// An image is stored while a draft or pending post uses it. The keys are joined so that the signal does not change on every keystroke.
const attached = computed(() => [...Object.values(drafts.value), ...pendingPosts.value].flatMap(keysOf).join());
attached.subscribe(() => keepOnlyUploads((key) => attached.peek().includes(key)));
