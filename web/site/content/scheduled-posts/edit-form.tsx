import { useEffect, useId, useLayoutEffect, useState } from 'preact/hooks';
import { isMembersOnly } from '../../../base/site.ts';
import { mutate } from '../../model/mutate.ts';
import { ExistingImages, finishUpload } from '../edits/attachments.tsx';
import type { PostImage } from '../edits/fields.ts';
import { DraftPoll, PollToggle, withoutEmptyOptions } from '../polls/draft.tsx';
import { updateScheduledPostMutation, type ScheduledPost } from './operations.generated.ts';
import { TimeField } from './time-field.tsx';
import { suggestTime } from './toggle.tsx';
import '../edits/edits.css';
import { t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { draftOf, saveDraft } from '../../model/drafts.ts';
import { discardDraft } from '../../model/outbox.ts';
import { attach } from '../../instance/media/attach.ts';
import { handlePastedFiles } from '../../instance/media/file-picker.tsx';
import { TextField } from '../posts/composer/text-field.tsx';
import { Attachments } from '../../instance/media/attachments.tsx';
import { AttachButton } from '../../instance/media/attach-button.tsx';
import { Counter } from '../posts/composer/counter.tsx';

interface Editable extends Pick<ScheduledPost, 'scheduledAt' | 'text' | 'contentWarning' | 'visibility'> {
  readonly media: readonly PostImage[];
}

export function EditForm({ post, onSaved }: { readonly post: ScheduledPost; readonly onSaved: () => Promise<unknown> }) {
  const [edited, setEdited] = useState<Editable>({ ...post, ...(post.failure && { scheduledAt: suggestTime() }) });
  const [attachError, setAttachError] = useState<string>();
  const counter = useId();
  const { scheduledAt, text, contentWarning, visibility, media } = edited;
  // The poll and new attachments are edited in a temporary draft.
  const draftKey = `scheduled ${post.id}`;
  const { pictures = [], poll } = draftOf(draftKey);
  useLayoutEffect(() => saveDraft(draftKey, { poll: post.poll ?? undefined }), [draftKey]);
  useEffect(() => () => discardDraft(draftKey), [draftKey]);

  const change = (part: Partial<Editable>) => setEdited({ ...edited, ...part });
  const onFiles = (files: readonly File[]) => setAttachError(attach(draftKey, files, media.length));
  const save = async () => {
    const added = await Promise.all(pictures.map(finishUpload));
    const before: Record<string, unknown> = { ...fieldsOf(post), poll: post.poll };
    const fields = fieldsOf(edited);
    const after = { ...fields, media: [...fields.media, ...added], poll: poll ? withoutEmptyOptions(poll) : null };
    // Sending only what changed preserves an edit from another tab.
    const changed = Object.entries(after).filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(before[name]));
    await mutate(updateScheduledPostMutation, { id: post.id, ...Object.fromEntries(changed) });
    await onSaved();
  };
  return (
    <Form submit={t('common.save')} onSubmit={save}>
      <div class="composer editor" onPaste={(event) => handlePastedFiles(event, onFiles)}>
        <TextField label={t('scheduled.text')} describedBy={counter} text={text} onText={(typed) => change({ text: typed })} />
        {media.length > 0 && <ExistingImages media={media} onChange={(remaining) => change({ media: remaining })} />}
        <Attachments pictures={pictures} onChange={(changed) => saveDraft(draftKey, { pictures: changed })} />
        {attachError && (
          <p class="error" role="alert">
            {attachError}
          </p>
        )}
        <DraftPoll draftKey={draftKey} />
        <footer role="none">
          <AttachButton onFiles={onFiles} />
          <PollToggle draftKey={draftKey} />
          <Counter id={counter} text={text} />
        </footer>
      </div>
      <label class="field">
        <span>{t('composer.warning')}</span>
        <input
          class="input"
          dir="auto"
          value={contentWarning ?? ''}
          onInput={(event) => change({ contentWarning: event.currentTarget.value })}
        />
      </label>
      {!post.channel && (
        <label class="field">
          <span>{t('composer.visibility')}</span>
          <select
            class="input"
            value={visibility}
            onChange={(event) => change({ visibility: event.currentTarget.value as typeof visibility })}
          >
            <option value="PUBLIC">{isMembersOnly.value ? t('membersOnly.audience') : t('composer.public')}</option>
            <option value="UNLISTED">{t('posts.unlisted')}</option>
            <option value="FOLLOWERS">{t('posts.followersOnly')}</option>
          </select>
        </label>
      )}
      <TimeField initial={scheduledAt} onChange={(time) => change({ scheduledAt: time })} />
    </Form>
  );
}

function fieldsOf({ scheduledAt, text, contentWarning, visibility, media }: Editable) {
  return {
    scheduledAt,
    text: text.trim(),
    contentWarning: contentWarning?.trim() || null,
    visibility,
    media: media.map(({ id, description }) => ({ id, description: description || null })),
  };
}
