import { rich, t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { fullTime } from '../../../ui/time.tsx';
import { Query } from '../../components/query.tsx';
import { UserHandle } from '../../components/user-handle.tsx';
import { reportOutcome } from '../../identity/registration/actions.ts';
import { ShareButtons } from '../../identity/registration/invitation-link.tsx';
import { mutate, mutateOnce } from '../../model/mutate.ts';
import { channelLinksQuery, createChannelLinkMutation, revokeChannelLinkMutation } from './operations.generated.ts';
import './channel-links.css';

/** Lets a manager create, share and revoke the channel's invitation links. */
export function LinksDialog({ channelId: id, onClose }: { readonly channelId: string; readonly onClose: () => void }) {
  const create = ({ days }: FormValues) => mutateOnce(createChannelLinkMutation, { input: { id, days: Number(days) } });
  const revoke = (code: string) => mutate(revokeChannelLinkMutation, { id, code });
  return (
    <Dialog title={t('channelLinks.title')} onClose={onClose}>
      <Query query={channelLinksQuery} variables={{ id }}>
        {({ channel }, reload) => (
          <div class="channel-links">
            <p>{t('channelLinks.hint')}</p>
            <Form isGuarded={false} submit={t('invitations.create')} onSubmit={(entered) => create(entered).then(reload)}>
              <label class="field">
                <span>{t('invitations.days')}</span>
                <input class="input" name="days" type="number" required min={1} defaultValue="7" />
              </label>
            </Form>
            {channel?.links.map(({ code, url, expiresAt, createdBy }) => (
              <article key={code} class="card registration-card">
                <code dir="ltr">{url}</code>
                <small>{t('common.until', { time: fullTime(expiresAt) })}</small>
                {createdBy && <small>{rich('common.by', { name: <UserHandle handle={createdBy.handle} /> })}</small>}
                <div class="channel-buttons">
                  <ShareButtons url={url} />
                  <button
                    class="button danger small"
                    type="button"
                    onClick={() => reportOutcome(revoke(code), t('moderationLog.invitationRevoked'), () => void reload())}
                  >
                    {t('invitations.revoke')}
                  </button>
                </div>
              </article>
            ))}
          </div>
        )}
      </Query>
    </Dialog>
  );
}
