import { useState } from 'preact/hooks';
import { t, translateServerMessage } from '../../../base/texts.ts';
import { fullTime } from '../../../ui/time.tsx';
import { Query, type Reload } from '../../components/query.tsx';
import { UserHandle } from '../../components/user-handle.tsx';
import { viewer } from '../../model/viewer.ts';
import { ChangeDialog, ForgetDialog, type HandleStatus } from './dialogs.tsx';
import { isolatedHandle } from './isolated-handle.ts';
import { handleStatusQuery } from './operations.generated.ts';
import './handles.css';

/** Lets the viewer change their handle, and take back or forget a former one. */
export function HandleSettings() {
  return (
    <section class="handle-settings">
      <h2>{t('login.username')}</h2>
      <Query query={handleStatusQuery}>{({ status }, reload) => <Handles status={status} reload={reload} />}</Query>
    </section>
  );
}

function Handles({ status, reload }: { readonly status: HandleStatus; readonly reload: Reload }) {
  const { formerHandles, refusal, nextChangeAt } = status;
  const [dialog, setDialog] = useState<{ readonly View: typeof ForgetDialog; readonly handle: string }>();
  const button = (action: string, View: typeof ForgetDialog, handle: string) => (
    <button
      class="button small"
      type="button"
      aria-label={t('common.actionOn', { action, name: isolatedHandle(handle) })}
      onClick={() => setDialog({ View, handle })}
    >
      {action}
    </button>
  );
  return (
    <>
      <div class="handle-row">
        <b>
          <UserHandle handle={viewer.value?.handle ?? ''} />
        </b>
        {!refusal && (
          <button class="button" type="button" onClick={() => setDialog({ View: ChangeDialog, handle: '' })}>
            {t('handles.change')}
          </button>
        )}
      </div>
      {refusal && (
        <p>
          {translateServerMessage(refusal)} {nextChangeAt && t('handles.nextChange', { time: fullTime(nextChangeAt) })}
        </p>
      )}
      {formerHandles.length > 0 && (
        <>
          <h3>{t('handles.former')}</h3>
          {formerHandles.some(({ isReserved }) => isReserved) && <p>{t('handles.formerHint')}</p>}
          <ul>
            {formerHandles.map(({ handle, isReserved }) => (
              <li key={handle} class="handle-row">
                <span>
                  <UserHandle handle={handle} /> {!isReserved && <small>{t('handles.givenAway')}</small>}
                </span>
                <div class="row">
                  {!refusal && isReserved && button(t('handles.useAgain'), ChangeDialog, handle)}
                  {button(t('handles.forget'), ForgetDialog, handle)}
                </div>
              </li>
            ))}
          </ul>
        </>
      )}
      {dialog && <dialog.View handle={dialog.handle} status={status} reload={reload} onClose={() => setDialog(undefined)} />}
    </>
  );
}
