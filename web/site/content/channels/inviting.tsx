import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { PeoplePicker, type Failures } from '../../components/people-picker/people-picker.tsx';
import { LinksDialog } from '../channel-links/links.tsx';

/** They all fit on the first page of the list of invitations. */
const peopleMax = 20;

interface InvitingProps {
  readonly channelId: string;
  readonly invite: (handles: readonly string[]) => Promise<Failures>;
}

/** A manager's two ways to invite: with a link, or by choosing people. */
export function Inviting({ channelId, invite }: InvitingProps) {
  const [dialog, setDialog] = useState<'people' | 'links'>();
  const close = () => setDialog(undefined);
  const submit = async (handles: readonly string[]) => {
    const failures = await invite(handles);
    if (Object.keys(failures).length === 0) close();
    return failures;
  };
  return (
    <div class="channel-intro">
      <div class="channel-buttons">
        <button class="button small main" type="button" onClick={() => setDialog('links')}>
          {t('channelLinks.title')}
        </button>
        <button class="button small" type="button" onClick={() => setDialog('people')}>
          {t('channelLinks.choosePeople')}
        </button>
      </div>
      {dialog === 'people' && (
        <PeoplePicker
          title={t('channels.invitePeople')}
          label={t('channelLinks.nameOrUsername')}
          hint={t('channels.inviteHint')}
          submit={t('channels.invite')}
          max={peopleMax}
          isLocalOnly
          onSubmit={submit}
          onClose={close}
        />
      )}
      {dialog === 'links' && <LinksDialog channelId={channelId} onClose={close} />}
    </div>
  );
}
