import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import type { FormValues } from '../../../ui/form.tsx';
import { Query } from '../../components/query.tsx';
import { mutate } from '../../model/mutate.ts';
import { channelLinkCodesQuery, revokeChannelLinkMutation } from './operations.generated.ts';
import './channel-links.css';

/** Belongs in every form that bans someone, because a link would let them return with another account. */
export function RevokeLinksField({ channelId }: { readonly channelId: string }) {
  return (
    <Query query={channelLinkCodesQuery} variables={{ id: channelId }}>
      {({ channel }) =>
        Boolean(channel?.links.length) && (
          <label class="check revoke-links">
            <input type="checkbox" name="revokeLinks" data-unguarded />
            <span>
              {t('channelLinks.alsoRevoke')} <small>{t('channelLinks.alsoRevokeHint')}</small>
            </span>
          </label>
        )
      }
    </Query>
  );
}

/** Revokes all links of the channel, if the form's `RevokeLinksField` is checked. */
export async function revokeLinksIfChosen(id: string, { revokeLinks }: FormValues): Promise<void> {
  if (!revokeLinks) return;
  const { channel } = await execute(channelLinkCodesQuery, { id });
  for (const { code } of channel?.links ?? []) await mutate(revokeChannelLinkMutation, { id, code });
}
