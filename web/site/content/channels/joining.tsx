import { rich, t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { UserHandle } from '../../components/user-handle.tsx';
import { role } from '../../identity/roles/role.ts';
import { viewer } from '../../model/viewer.ts';
import { navigate } from '../../navigation/router.ts';
import { joinChannelMutation, leaveChannelMutation } from './operations.generated.ts';
import { showError, type ChannelProps } from './state.ts';
import { showToast } from '../../../ui/toast.tsx';

/** Lets an outsider join, ask to join or respond to an invitation, and says what joining means. */
export function Joining({ channel: { id, access, viewerRole, viewerInvitedBy: sender }, change }: ChannelProps) {
  const join = () => change(joinChannelMutation, { id });
  const showOverview = () => {
    navigate('/channels', { replace: true });
    // The channel is hidden from now on, so this link is the way to report its invitation.
    if (isInvited) showToast(t('channelCases.declined'), { text: t('channelCases.report'), href: siteUrl(`/channels/${id}`) });
  };
  const leave = () => void change(leaveChannelMutation, { id }).then(({ channel }) => channel ?? showOverview(), showError);
  const isInvited = viewerRole === 'INVITED';
  const isRequested = viewerRole === 'REQUESTED';
  // Staff can see a channel that they are not invited to, and lift their own ban from an open one.
  if ((viewerRole === 'BANNED' && !(access === 'OPEN' && role.value)) || (access === 'INVITATION' && viewerRole === 'NONE')) return null;
  const invitation = sender
    ? rich('channelNotices.invitedBy', {
        name: (
          <a href={siteUrl(`/@${sender.handle}`)}>
            <bdi>{sender.name}</bdi> (<UserHandle handle={sender.handle} />)
          </a>
        ),
      })
    : t('channels.youAreInvited');
  return (
    <div class="channel-joining">
      <b role="status">{isInvited ? invitation : isRequested && t('channels.youRequested')}</b>
      <p>{access === 'OPEN' ? t('channels.joinOpenHint') : t('channels.joinPrivateHint')}</p>
      <div class="channel-buttons">
        {!isRequested && (
          <button class="button main" type="button" onClick={() => (viewer.peek() ? void join().catch(showError) : navigate('/join'))}>
            {isInvited ? t('channels.accept') : access === 'OPEN' ? t('channels.join') : t('channels.askToJoin')}
          </button>
        )}
        {(isInvited || isRequested) && (
          <button class="button" type="button" onClick={leave}>
            {isInvited ? t('common.decline') : t('channels.withdrawRequest')}
          </button>
        )}
      </div>
      {isInvited && <small>{t('channelNotices.declineHint')}</small>}
    </div>
  );
}
