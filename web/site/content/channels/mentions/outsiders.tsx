import { useState } from 'preact/hooks';
import { handlesIn } from '../../../../../src/text/addresses.ts';
import type { ApiError } from '../../../../base/api.ts';
import { t } from '../../../../base/texts.ts';
import type { DraftChannel } from '../../../model/drafts.ts';
import { mutate } from '../../../model/mutate.ts';
import { isViewer } from '../../../model/viewer.ts';
import { inviteMentionedMutation } from './operations.generated.ts';
import { isMemberRole, useRoles, type UserRole } from './roles.ts';
import './outsiders.css';

/** Long enough that the first letters of a username are not taken for another one. */
const typingPauseMs = 400;

/** Tells the author of a draft which of the people it mentions are not in its channel. */
export function MentionedOutsiders({ channel, text }: { readonly channel: DraftChannel; readonly text: string }) {
  const handles = handlesIn(text).filter((handle) => !isViewer(handle));
  const { roles, isManager, reload } = useRoles(channel.id, handles, typingPauseMs);
  return (
    <div class="outsiders" role="status">
      {roles
        .filter((each) => !isMemberRole(each))
        .map((each) => (
          <Outsider key={`${channel.id} ${each.user.handle}`} {...each} channel={channel} isManager={isManager} onInvited={reload} />
        ))}
    </div>
  );
}

interface OutsiderProps extends UserRole {
  readonly channel: DraftChannel;
  readonly isManager: boolean;
  readonly onInvited: () => void;
}

function Outsider({ user: { id, handle, name }, role, channel, isManager, onInvited }: OutsiderProps) {
  const [error, setError] = useState<string>();
  const isRemote = handle.includes('@');
  const invite = () => {
    setError(undefined);
    mutate(inviteMentionedMutation, { id: channel.id, user: id, role: 'INVITED' }).then(onInvited, ({ message }: ApiError) =>
      setError(message),
    );
  };
  // An invitation would lift a ban, and approves a request at once.
  const action = isManager && !isRemote && (role === 'NONE' ? t('channels.invite') : role === 'REQUESTED' && t('mentions.approve'));
  return (
    <div>
      <p>
        {isRemote
          ? t('mentions.remote', { name })
          : channel.isPrivate || role === 'BANNED'
            ? t('mentions.cannotRead', { name })
            : t('mentions.mustJoin', { name })}
        {role === 'INVITED' && <b> {t('mentions.invited')}</b>}
      </p>
      {action && (
        <button class="button small" type="button" aria-label={t('common.actionOn', { action, name })} onClick={invite}>
          {action}
        </button>
      )}
      {error && <p class="error">{error}</p>}
    </div>
  );
}
