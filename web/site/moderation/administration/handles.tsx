import { useId, useState } from 'preact/hooks';
import { normalizeHandle } from '../../../../src/text/handles.ts';
import type { ApiError } from '../../../base/api.ts';
import { rich, t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { HandleField } from '../../../ui/handle-field.tsx';
import { Time } from '../../../ui/time.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { isolatedHandle } from '../../identity/handles/isolated-handle.ts';
import { changeHandleMutation } from '../../identity/handles/operations.generated.ts';
import { mutate } from '../../model/mutate.ts';
import { Handle } from '../evidence/text.tsx';
import type { HandleChange } from './operations.generated.ts';
import { siteUrl } from '../../../base/urls.ts';
import { casePath } from '../../identity/roles/role.ts';

export function HandleHistory({ changes }: { readonly changes: readonly HandleChange[] }) {
  if (changes.length === 0) return null;
  const nameOf = (handle: string | null) => (handle === null ? t('handleHistory.erased') : <Handle of={handle} />);
  return (
    <>
      <h2>{t('handleHistory.title')}</h2>
      {changes.map((change, index) => (
        <article key={index} class="card mod-card handle-change">
          <p>{rich('handleHistory.change', { from: nameOf(change.from), to: nameOf(change.to) })}</p>
          <p class="mod-meta">
            <span>{sourceOf(change)}</span>
            <Time at={change.at} />
          </p>
        </article>
      ))}
    </>
  );
}

function sourceOf({ madeBy, operator }: HandleChange) {
  if (madeBy === 'MEMBER') return t('handleHistory.byMember');
  if (madeBy === 'SERVER_KEY') return t('moderationLog.viaServerKey');
  return operator === null ? t('moderationLog.viaCommandLine') : rich('common.by', { name: <Handle of={operator} /> });
}

interface RenameDialogProps {
  /** The member's id. */
  readonly user: string;
  readonly current: string;
  readonly onRenamed: () => void;
  readonly onClose: () => void;
}

/** Lets an operator rename a member. Taking a handle from another account is offered only after the server has refused that handle. */
export function RenameDialog({ user, current, onRenamed, onClose }: RenameDialogProps) {
  const hintId = useId();
  const [contested, setContested] = useState<string>();
  const [displaced, setDisplaced] = useState<string>();
  const finish = () => {
    onClose();
    onRenamed();
  };
  const rename = async ({ handle: entered = '', takeOver }: FormValues) => {
    const handle = normalizeHandle(entered) ?? entered;
    if (handle === current) throw new Error(t('handles.unchanged'));
    const { displacedHandle } = await mutate(changeHandleMutation, { user, handle, ...(takeOver === handle && { takeOver: true }) }).catch(
      (error: ApiError) => {
        if (['handle-reserved', 'handle-taken'].includes(error.code)) setContested(handle);
        throw error;
      },
    );
    showToast(t('handles.changed', { name: isolatedHandle(handle) }));
    if (displacedHandle) setDisplaced(displacedHandle);
    else finish();
  };
  if (displaced)
    return (
      <Dialog title={t('handles.change')} onClose={finish}>
        <p>
          {rich('handleHistory.displaced', {
            name: (
              <a href={siteUrl(casePath(displaced))}>
                <Handle of={displaced} />
              </a>
            ),
          })}
        </p>
      </Dialog>
    );
  return (
    <Dialog title={t('handles.change')} onClose={onClose}>
      <Form submit={t('handles.change')} kind={contested ? 'danger' : 'main'} onSubmit={rename}>
        <p>{rich('handleHistory.renameHint', { name: <Handle of={current} /> })}</p>
        <HandleField label={t('handles.new')} hint={t('signUp.usernameHint')} autocomplete="off" onInput={() => setContested(undefined)} />
        {contested && (
          <div>
            <label class="check">
              <input type="checkbox" name="takeOver" value={contested} aria-describedby={hintId} />
              <span>{rich('handleHistory.confirmTakeOver', { name: <Handle of={contested} /> })}</span>
            </label>
            <small id={hintId}>{t('handleHistory.takeOverHint')}</small>
          </div>
        )}
      </Form>
    </Dialog>
  );
}
