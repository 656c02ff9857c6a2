import { useLayoutEffect } from 'preact/hooks';
import { rich, t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Query } from '../../components/query.tsx';
import { UserHandle } from '../../components/user-handle.tsx';
import { LoginPage } from '../accounts/login-controls.tsx';
import { savedInvitation } from './invitation.ts';
import { invitedChannelsQuery } from './operations.generated.ts';

/** Takes the place of the sign-up form, which would create a second account and replace the session. */
export function HasAccount({ handle, code }: { readonly handle: string; readonly code: string }) {
  useLayoutEffect(() => void (savedInvitation.value = ''), []);
  return (
    <LoginPage title={t('signUp.hasAccount')}>
      <p>{rich('setup.loggedInAs', { name: <UserHandle handle={handle} /> })}</p>
      {code !== '' && (
        <Query key={code} query={invitedChannelsQuery} variables={{ code }}>
          {({ invitationChannels }) => (
            <>
              <p>{t('signUp.onlyForNewcomers')}</p>
              {invitationChannels.map(({ id, name }) => (
                <a key={id} class="button main" href={siteUrl(`/channels/${id}`)}>
                  <span>{rich('signUp.openChannel', { channel: <bdi>{name}</bdi> })}</span>
                </a>
              ))}
            </>
          )}
        </Query>
      )}
      <a class="button" href={siteUrl('/')}>
        {t('common.continue')}
      </a>
    </LoginPage>
  );
}
