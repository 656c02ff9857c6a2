import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { navigate } from '../../navigation/router.ts';
import { allowGroupRejoinMutation } from '../groups/operations.generated.ts';
import { RequestsNote, formatMembers, isGroup, isolate } from './members.tsx';
import {
  acceptMessageRequestMutation,
  declineMessageRequestMutation,
  unarchiveConversationMutation,
  type Conversation,
} from './operations.generated.ts';

interface StatusProps {
  readonly details: Conversation;
  readonly onChanged: () => void;
}

export const showError = ({ message }: ApiError): void => showToast(message);

/** What the user needs to know or decide before they write. It appears above the composer. */
export function ConversationStatus({ details, onChanged }: StatusProps) {
  const { id, group, isRequest, archived } = details;
  if (group?.viewerHasLeft) return <LeftGroup details={details} onChanged={onChanged} />;
  return (
    <>
      {isRequest && <Request details={details} onChanged={onChanged} />}
      {archived && !isRequest && (
        <p class="messages-note">
          {t('messages.isArchived')}{' '}
          <button
            class="button small"
            type="button"
            onClick={() => void mutateOnce(unarchiveConversationMutation, { id }).then(onChanged, showError)}
          >
            {t('messages.unarchive')}
          </button>
        </p>
      )}
      <Audience details={details} />
    </>
  );
}

/** A group's title may be a name, or be cut off, so its members are always listed here. */
function Audience({ details }: Pick<StatusProps, 'details'>) {
  const { viewerMayWrite, others, unavailableCount } = details;
  if (!viewerMayWrite)
    return <p class="messages-note">{others.length + unavailableCount === 0 ? t('groups.alone') : t('messages.cannotSend')}</p>;
  return (
    <>
      {unavailableCount > 0 && <p class="messages-note">{t('messages.unavailableMembers')}</p>}
      {isGroup(details) && (
        <p class="chat-audience" aria-live="polite">
          {t('groups.to', { names: isolate(formatMembers(others, unavailableCount)) })}
        </p>
      )}
    </>
  );
}

function Request({ details: { id, group, archived, muted }, onChanged }: StatusProps) {
  const decline = async () => {
    await mutateOnce(declineMessageRequestMutation, { id });
    navigate('/messages', { replace: true });
    showToast(t('messages.declined'));
  };
  return (
    <>
      <RequestsNote />
      <p class="chat-choice">
        <button
          class="button small main"
          type="button"
          onClick={() => void mutateOnce(acceptMessageRequestMutation, { id }).then(onChanged, showError)}
        >
          {t('follows.accept')}
        </button>
        {!(archived && muted) && (
          <>
            <button class="button small" type="button" onClick={() => void decline().catch(showError)}>
              {t('common.decline')}
            </button>
            {group && <small>{t('groups.declineHint')}</small>}
          </>
        )}
      </p>
    </>
  );
}

function LeftGroup({ details: { id, group }, onChanged }: StatusProps) {
  const allow = (box: HTMLInputElement) => {
    const allowed = box.checked;
    mutateOnce(allowGroupRejoinMutation, { id, allowed }).then(onChanged, (error: ApiError) => {
      box.checked = !allowed;
      showError(error);
    });
  };
  return (
    <>
      <p class="messages-note">{group?.viewerWasRemoved ? t('groups.youWereRemoved') : t('groups.youLeft')}</p>
      <label class="chat-choice">
        <input type="checkbox" checked={group?.viewerAllowsRejoin} onChange={({ currentTarget }) => allow(currentTarget)} />
        {t('groups.allowRejoin')}
      </label>
    </>
  );
}
