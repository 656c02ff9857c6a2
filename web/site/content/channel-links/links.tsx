import { useEffect, useState } from 'preact/hooks';
import { rich, t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { formLimits } from '../../../ui/form-limits.ts';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { NumberField } from '../../../ui/number-field.tsx';
import { fullTime } from '../../../ui/time.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { Query, type Reload } from '../../components/query.tsx';
import { UserHandle } from '../../components/user-handle.tsx';
import { ShareButtons } from '../../identity/registration/invitation-link.tsx';
import { InvitedMembers } from '../../identity/registration/invited-members.tsx';
import { mutate } from '../../model/mutate.ts';
import { ConfirmationDialog } from '../channels/confirmation.tsx';
import { keepFresh } from '../channels/keep-fresh.ts';
import { channelLinksQuery, createChannelLinkMutation, revokeChannelLinkMutation, type ChannelLinksQuery } from './operations.generated.ts';
import './channel-links.css';

/** No subscription reports the use of a link, and a manager often watches while people join. */
const pollMs = 10_000;

/** Lets a manager create, share and revoke the channel's invitation links. */
export function LinksDialog({ channelId: id, onClose }: { readonly channelId: string; readonly onClose: () => void }) {
  return (
    <Dialog title={t('channelLinks.title')} onClose={onClose}>
      <Query query={channelLinksQuery} variables={{ id }}>
        {(data, reload) => <Links {...data} id={id} reload={reload} />}
      </Query>
    </Dialog>
  );
}

function Links({ id, about, channel, reload }: ChannelLinksQuery & { readonly id: string; readonly reload: Reload }) {
  const [codeToRevoke, setCodeToRevoke] = useState<string>();
  useEffect(() => keepFresh(reload, pollMs), []);
  async function create({ days, uses }: FormValues): Promise<void> {
    await mutate(createChannelLinkMutation, { id, days: Number(days), uses: uses ? Number(uses) : null, allowSignUp: true });
    await reload();
  }
  async function revoke(code: string): Promise<void> {
    await mutate(revokeChannelLinkMutation, { id, code });
    await reload();
    showToast(t('channelLog.linkRevoked'));
  }
  return (
    <div class="channel-links">
      <p>{t('channelLinks.hint')}</p>
      <Form isGuarded={false} submit={t('invitations.create')} onSubmit={create}>
        <div class="registration-numbers">
          <NumberField
            name="uses"
            label={t('invitations.uses')}
            max={formLimits.channelLinkUsesMax}
            placeholder={t('channelLinks.optional')}
          />
          <NumberField name="days" label={t('invitations.days')} max={formLimits.channelLinkDaysMax} defaultValue={7} />
        </div>
      </Form>
      {channel?.links.map(({ code, url, expiresAt, createdBy, uses, used, usedBy, signUpsLeft }) => (
        <article key={code} class="card registration-card">
          <code dir="ltr">{url}</code>
          {about.joining !== 'OPEN' && used !== uses && (
            <p>{signUpsLeft > 0 ? t('channelLinks.admitsNewcomers', { count: signUpsLeft }) : t('channelLinks.needsAccount')}</p>
          )}
          <small>
            {uses === null
              ? t('channelLinks.usage', { used, time: fullTime(expiresAt) })
              : t('invitations.usage', { used, uses, time: fullTime(expiresAt) })}
          </small>
          {createdBy && <small>{rich('common.by', { name: <UserHandle handle={createdBy.handle} /> })}</small>}
          {usedBy.length > 0 && <InvitedMembers handles={usedBy} linksToCases={false} />}
          <div class="channel-buttons">
            {used !== uses && <ShareButtons url={url} />}
            <button class="button danger small" type="button" onClick={() => setCodeToRevoke(code)}>
              {t('invitations.revoke')}
            </button>
          </div>
        </article>
      ))}
      {codeToRevoke && (
        <ConfirmationDialog
          title={t('channelLinks.confirmRevoke')}
          text={t('channelLinks.revokeHint')}
          submit={t('invitations.revoke')}
          run={() => revoke(codeToRevoke)}
          onClose={() => setCodeToRevoke(undefined)}
        />
      )}
    </div>
  );
}
