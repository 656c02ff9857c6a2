import { useEffect, useId, useRef, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { locale, t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { Counter } from '../posts/composer/counter.tsx';
import { TextField } from '../posts/composer/text-field.tsx';
import { attach } from '../../instance/media/attach.ts';
import { draftOf, saveDraft } from '../../model/drafts.ts';
import { discardDraft } from '../../model/outbox.ts';
import { cachedPost } from '../../model/posts.ts';
import { AttachButton } from '../../instance/media/attach-button.tsx';
import { Attachments } from '../../instance/media/attachments.tsx';
import { handlePastedFiles } from '../../instance/media/file-picker.tsx';
import { knownLanguages } from '../posts/composer/language.ts';
import type { PostDialogProps } from '../posts/open-dialog.ts';
import { Quoted } from '../quotes/quote.tsx';
import { changePost } from './changes.ts';
import { changedFields, fieldsOf, type Editable } from './fields.ts';
import { PollEditor } from './poll-editor.tsx';
import { usePost } from './use-post.ts';
import { postToEditQuery, editPostMutation } from './operations.generated.ts';
import '../posts/composer/composer.css';
import { MentionedOutsiders } from '../channels/mentions/outsiders.tsx';
import './edits.css';
import { ExistingImages, finishUpload } from './attachments.tsx';
import { withCurrentHandles } from '../../model/current-handles.ts';

const languageNames = new Intl.DisplayNames(locale, { type: 'language' });

export function EditDialog(props: PostDialogProps) {
  const post = usePost(postToEditQuery, props);
  if (!post) return null;
  return (
    <Dialog title={t('edits.title')} onClose={props.onClose}>
      <Editor saved={post} onSaved={props.onClose} />
    </Dialog>
  );
}

function Editor({ saved, onSaved }: { readonly saved: Editable; readonly onSaved: () => void }) {
  // A handle in the saved text may be someone else's by now.
  const post = { ...saved, text: withCurrentHandles(saved) };
  const [edited, setEdited] = useState(post);
  const [attachError, setAttachError] = useState<string>();
  const counter = useId();
  const { id, text, contentWarning, language, media, poll } = edited;
  const { quote, channel } = cachedPost(id).value ?? {};
  const lastSeen = useRef(saved);
  // New images are uploaded through a temporary draft.
  const draftKey = `edit ${id}`;
  const { pictures = [] } = draftOf(draftKey);
  useEffect(() => () => discardDraft(draftKey), [draftKey]);

  const change = (part: Partial<Editable>) => setEdited({ ...edited, ...part });
  const onFiles = (files: readonly File[]) => setAttachError(attach(draftKey, files, media.length));
  const save = async () => {
    const added = await Promise.all(pictures.map(finishUpload));
    // The post may have been edited elsewhere, so only the fields that were changed here are sent.
    const changed = { ...changedFields(post, edited), ...(added.length > 0 && { media: [...fieldsOf(edited).media, ...added] }) };
    const { post: current } = await execute(postToEditQuery, { id });
    if (current && Object.keys(changedFields(lastSeen.current, current)).some((name) => name in changed)) {
      lastSeen.current = current;
      throw new Error(t('edits.conflict'));
    }
    const { options, seconds, ...content } = changed;
    await changePost(editPostMutation, {
      id,
      ...content,
      hasCurrentHandles: true,
      ...((options || seconds) && { poll: { options, seconds } }),
    });
    onSaved();
    showToast(t('common.saved'));
  };
  const onKeyDown = ({ key, ctrlKey, metaKey, target }: KeyboardEvent) => {
    if (key === 'Enter' && (ctrlKey || metaKey)) (target as Element).closest('form')!.requestSubmit();
  };
  const languages = [...new Set([post.language ?? [], navigator.language.split('-')[0]!, knownLanguages].flat())];
  return (
    <Form submit={t('common.save')} onSubmit={save}>
      <div class="composer editor" onKeyDown={onKeyDown} onPaste={(event) => handlePastedFiles(event, onFiles)}>
        <TextField
          label={t('edits.text')}
          describedBy={counter}
          scope={{ channelId: channel?.id }}
          text={text}
          onText={(typed) => change({ text: typed })}
        />
        {channel && <MentionedOutsiders channel={{ ...channel, isPrivate: channel.access !== 'OPEN' }} text={text} />}
        {media.length > 0 && <ExistingImages media={media} onChange={(remaining) => change({ media: remaining })} />}
        <Attachments pictures={pictures} onChange={(changed) => saveDraft(draftKey, { pictures: changed })} />
        {attachError && (
          <p class="error" role="alert">
            {attachError}
          </p>
        )}
        {poll && <PollEditor poll={poll} onChange={(changed) => change({ poll: changed })} />}
        {quote && <div class="quote">{quote.post ? <Quoted post={quote.post} /> : t('quotes.unavailable')}</div>}
        <footer role="none">
          <AttachButton onFiles={onFiles} />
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
      <label class="field">
        <span>{t('settings.language')}</span>
        <select class="input" value={language ?? ''} onChange={(event) => change({ language: event.currentTarget.value || null })}>
          <option value="">{t('edits.noLanguage')}</option>
          {languages.map((tag) => (
            <option key={tag} value={tag}>
              {languageName(tag)}
            </option>
          ))}
        </select>
      </label>
      <p class="editor-note">{t('edits.historyNote')}</p>
    </Form>
  );
}

/** `Intl.DisplayNames` throws for some valid language tags. */
function languageName(tag: string): string {
  try {
    return languageNames.of(tag) ?? tag;
  } catch {
    return tag;
  }
}
