import { t } from '../../../base/texts.ts';
import { viewer } from '../../model/viewer.ts';
import { navigate } from '../../navigation/router.ts';
import { joinChannelMutation, leaveChannelMutation } from './operations.generated.ts';
import { showError, type ChannelProps } from './state.ts';

/** Lets an outsider join, ask to join or respond to an invitation, and says what joining means. */
export function Joining({ channel: { id, access, viewerRole }, change }: ChannelProps) {
  const join = () => (viewer.peek() ? void change(joinChannelMutation, { id }).catch(showError) : navigate('/join'));
  const leave = () =>
    void change(leaveChannelMutation, { id }).then(({ channel }) => channel ?? navigate('/channels', { replace: true }), showError);
  const isInvited = viewerRole === 'INVITED';
  const isRequested = viewerRole === 'REQUESTED';
  // Staff can see a channel that they are not invited to.
  if (viewerRole === 'BANNED' || (access === 'INVITATION' && viewerRole === 'NONE')) return null;
  return (
    <div class="channel-joining">
      <b role="status">{isInvited ? t('channels.youAreInvited') : isRequested && t('channels.youRequested')}</b>
      <p>{access === 'OPEN' ? t('channels.joinOpenHint') : t('channels.joinPrivateHint')}</p>
      <div class="channel-buttons">
        {!isRequested && (
          <button class="button main" type="button" onClick={join}>
            {isInvited ? t('channels.accept') : access === 'OPEN' ? t('channels.join') : t('channels.askToJoin')}
          </button>
        )}
        {(isInvited || isRequested) && (
          <button class="button" type="button" onClick={leave}>
            {isInvited ? t('common.decline') : t('channels.withdrawRequest')}
          </button>
        )}
      </div>
    </div>
  );
}
