import { token } from '../../../base/api.ts';
import { rich, t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { navigate } from '../../navigation/router.ts';
import { LoginPage } from './login-controls.tsx';
import { loginByLinkMutation } from './operations.generated.ts';
import { mutateOnce } from '../../model/mutate.ts';

/** The link is redeemed only by the button, because messaging apps open links to generate previews. */
export function LoginLink() {
  const [, handle = '', secret = ''] = /^#([\w.]{1,30})\.([\w-]+)$/.exec(location.hash) ?? [];
  const logIn = async () => {
    const session = await mutateOnce(loginByLinkMutation, { input: { handle, secret } });
    navigate('/', { replace: true });
    token.value = session.token;
  };
  return (
    <LoginPage title={t('login.title')}>
      {handle === '' ? (
        <p>{t('login.expired')}</p>
      ) : (
        <Form submit={t('login.logIn')} onSubmit={logIn}>
          <p>{rich('login.linkWarning', { handle: <bdi>@{handle}</bdi> })}</p>
        </Form>
      )}
    </LoginPage>
  );
}
