import { useLayoutEffect, useRef } from 'preact/hooks';
import { isLongerThan } from '../../../../src/text/text-length.ts';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { attach } from '../../instance/media/attach.ts';
import { draftOf, saveDraft } from '../../model/drafts.ts';
import { AttachButton } from '../../instance/media/attach-button.tsx';
import { Attachments, isPostable } from '../../instance/media/attachments.tsx';
import { handlePastedFiles, useDrop } from '../../instance/media/file-picker.tsx';

const [graphemesMax, bytesMax, imagesMax] = [2_000, 8_192, 4];
/** On touch devices, Enter inserts a line break and the field is not focused automatically. */
const touch = matchMedia('(pointer: coarse)');

export function MessageComposer({ draftKey, onSend }: { readonly draftKey: string; readonly onSend: () => void }) {
  const form = useRef<HTMLFormElement>(null);
  const field = useRef<HTMLTextAreaElement>(null);
  const { text, pictures = [] } = draftOf(draftKey);
  const isTooLong = text.length > graphemesMax && (new Blob([text]).size > bytesMax || isLongerThan(text, graphemesMax));
  const canSend = (text.trim() !== '' || pictures.length > 0) && !isTooLong && pictures.every(isPostable);
  const onFiles = (files: readonly File[]) => {
    const error = attach(draftKey, files, 0, imagesMax);
    if (error) showToast(pictures.length + files.length > imagesMax ? t('messages.tooManyImages', { max: imagesMax }) : error);
  };
  const isDropping = useDrop(form, onFiles);
  useLayoutEffect(() => void (touch.matches || field.current!.focus()), []);
  useLayoutEffect(() => {
    const { style } = field.current!;
    style.height = 'auto';
    style.height = `${field.current!.scrollHeight + 2}px`;
  }, [text]);
  const submit = (event: Event) => {
    event.preventDefault();
    if (canSend) onSend();
    field.current!.focus();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    // Safari ends IME composition before the confirming Enter, which only key code 229 identifies.
    if (event.key === 'Enter' && !event.shiftKey && !event.isComposing && event.keyCode !== 229 && !touch.matches) submit(event);
  };
  return (
    <form class="message-composer" ref={form} onSubmit={submit}>
      <div>
        <Attachments pictures={pictures} onChange={(changed) => saveDraft(draftKey, { pictures: changed })} />
        {isTooLong && (
          <p role="alert">
            {isLongerThan(text, graphemesMax) ? t('messages.tooLong', { max: graphemesMax }) : t('error.tooManyBytes', { bytes: bytesMax })}
          </p>
        )}
      </div>
      <AttachButton onFiles={onFiles} />
      <textarea
        class="input"
        ref={field}
        rows={1}
        dir={text ? 'auto' : undefined}
        aria-label={t('messages.message')}
        placeholder={isDropping ? t('media.drop') : t('messages.message')}
        value={text}
        onInput={(event) => saveDraft(draftKey, { text: event.currentTarget.value })}
        onKeyDown={onKeyDown}
        onPaste={(event) => handlePastedFiles(event, onFiles)}
      />
      <button
        class="button main"
        type="submit"
        aria-label={t('messages.send')}
        aria-disabled={!canSend}
        onMouseDown={(event) => event.preventDefault()}
      >
        <Icon name="up" />
      </button>
    </form>
  );
}
