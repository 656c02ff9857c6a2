import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import type { FormValues } from '../../../ui/form.tsx';
import { Query } from '../../components/query.tsx';
import type { Reload } from '../../components/query.tsx';
import { mutate } from '../../model/mutate.ts';
import { privateNoteQuery, setPrivateNoteMutation } from './operations.generated.ts';
import './private-note.css';

/** The viewer's note on another user's profile. */
export function PrivateNote({ handle }: { readonly handle: string }) {
  return (
    <Query key={handle} query={privateNoteQuery} variables={{ handle }}>
      {({ user }, reload) => user && <EditableNote handle={handle} note={user.privateNote ?? ''} onSaved={reload} />}
    </Query>
  );
}

function EditableNote({ handle, note, onSaved }: { readonly handle: string; readonly note: string; readonly onSaved: Reload }) {
  const [isEditing, setEditing] = useState(false);
  const save = async ({ text = '' }: FormValues) => {
    await mutate(setPrivateNoteMutation, { handle, text });
    await onSaved();
    setEditing(false);
  };
  return (
    <div class="private-note">
      {note !== '' && (
        <figure>
          <figcaption>{t('Private note')}</figcaption>
          <p dir="auto" translate={false}>
            {note}
          </p>
        </figure>
      )}
      <button class="button small" type="button" onClick={() => setEditing(true)}>
        {note === '' ? t('Add private note') : t('Edit private note')}
      </button>
      {isEditing && (
        <Dialog title={t('Private note')} onClose={() => setEditing(false)}>
          <Form submit={t('Save')} onSubmit={save}>
            <label class="field">
              <span>{t('Note')}</span>
              <textarea class="input" name="text" dir="auto" rows={5} defaultValue={note} />
              <small>{t('This note is shown only to you. Leave it empty to delete it.')}</small>
            </label>
          </Form>
        </Dialog>
      )}
    </div>
  );
}
