import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { Query, type Reload } from '../../components/query.tsx';
import { mutate } from '../../model/mutate.ts';
import { privateNoteQuery, setPrivateNoteMutation } from './operations.generated.ts';
import { formLimits } from '../../../ui/form-limits.ts';
import { idOfShown } from '../../model/users.ts';
import './private-note.css';

/** The viewer's note on another user's profile. */
export function PrivateNote({ handle }: { readonly handle: string }) {
  return (
    <Query key={handle} query={privateNoteQuery} variables={{ handle: idOfShown(handle) }}>
      {({ user }, reload) => user && <EditableNote handle={handle} note={user.privateNote ?? ''} onSaved={reload} />}
    </Query>
  );
}

function EditableNote({ handle, note, onSaved }: { readonly handle: string; readonly note: string; readonly onSaved: Reload }) {
  const [isEditing, setEditing] = useState(false);
  const save = async ({ text = '' }: FormValues) => {
    await mutate(setPrivateNoteMutation, { handle: idOfShown(handle), text });
    await onSaved();
    setEditing(false);
  };
  return (
    <div class="private-note">
      {note !== '' && (
        <figure>
          <figcaption>{t('privateNotes.title')}</figcaption>
          <p dir="auto" translate={false}>
            {note}
          </p>
        </figure>
      )}
      <button class="button small" type="button" onClick={() => setEditing(true)}>
        {note === '' ? t('privateNotes.add') : t('privateNotes.edit')}
      </button>
      {isEditing && (
        <Dialog title={t('privateNotes.title')} onClose={() => setEditing(false)}>
          <Form submit={t('common.save')} onSubmit={save}>
            <label class="field">
              <span>{t('common.note')}</span>
              <textarea
                class="input"
                name="text"
                data-length-max={formLimits.privateNoteGraphemesMax}
                dir="auto"
                rows={5}
                defaultValue={note}
              />
              <small>{t('privateNotes.hint')}</small>
            </label>
          </Form>
        </Dialog>
      )}
    </div>
  );
}
