import { useState } from 'preact/hooks';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { draftOf, saveDraft } from '../../model/drafts.ts';
import { mutate, mutateOnce } from '../../model/mutate.ts';
import { PlainText } from '../evidence/text.tsx';
import { reloadAnnouncements } from './current.ts';
import type { Announcement } from './live.generated.ts';
import { announcements } from './live.ts';
import { editAnnouncementMutation, publishAnnouncementMutation } from './operations.generated.ts';
import { formLimits } from '../../../ui/form-limits.ts';

interface EditorProps {
  /** Omit it to publish a new announcement. */
  readonly announcement?: Announcement | undefined;
  readonly onClose: () => void;
}

export function AnnouncementEditor({ announcement, onClose }: EditorProps) {
  const draftKey = `announcement ${announcement?.id ?? 'new'}`;
  const [text, setText] = useState(() => draftOf(draftKey).text || (announcement?.text ?? ''));
  const [end, setEnd] = useState(announcement?.endsAt ? toLocalInput(announcement.endsAt) : '');
  // Someone else's edit. Once the viewer has been shown it, saving again replaces it.
  const [conflict, setConflict] = useState<Announcement>();

  async function edit({ id, revision }: Announcement, endsAt: string | null) {
    try {
      return await mutateOnce(editAnnouncementMutation, { input: { id, revision, text, endsAt } });
    } catch (error) {
      if ((error as ApiError).code !== 'announcement-changed') throw error;
      await reloadAnnouncements();
      setConflict(announcements.peek()?.find((each) => each.id === id));
      throw error;
    }
  }

  async function save(): Promise<void> {
    const endsAt = end === '' ? null : new Date(end).toISOString();
    const saved = await (announcement ? edit(conflict ?? announcement, endsAt) : mutate(publishAnnouncementMutation, { text, endsAt }));
    saveDraft(draftKey, { text: '' });
    await reloadAnnouncements(saved);
    onClose();
  }

  function changeText(value: string): void {
    setText(value);
    saveDraft(draftKey, { text: value });
  }

  return (
    <Dialog title={announcement ? t('announcements.edit') : t('announcements.new')} onClose={onClose}>
      <Form submit={announcement ? t('common.save') : t('announcements.publish')} onSubmit={save}>
        <label class="field">
          <span>{t('announcements.one')}</span>
          <textarea
            class="input"
            name="text"
            data-unguarded
            data-length-max={formLimits.announcementLengthMax}
            dir="auto"
            rows={6}
            required
            value={text}
            onInput={(event) => changeText(event.currentTarget.value)}
          />
          <small>{t('announcements.hint')}</small>
        </label>
        <label class="field">
          <span>{t('announcements.end')}</span>
          <input
            class="input"
            type="datetime-local"
            max="9999-01-01T00:00"
            value={end}
            onInput={(event) => setEnd(event.currentTarget.value)}
          />
        </label>
        {conflict && (
          <blockquote class="mod-quote">
            <PlainText text={conflict.text} />
          </blockquote>
        )}
      </Form>
    </Dialog>
  );
}

function toLocalInput(time: string): string {
  const date = new Date(time);
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 'YYYY-MM-DDTHH:mm'.length);
}
