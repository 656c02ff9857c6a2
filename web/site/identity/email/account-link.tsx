import type { ComponentType } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { siteUrl } from '../../../base/urls.ts';
import { execute, token as session, type ApiError } from '../../../base/api.ts';
import { rich, t } from '../../../base/texts.ts';
import { Spinner } from '../../../ui/spinner.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { PasswordField } from '../../../ui/password-field.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { logOut } from '../accounts/session.ts';
import { navigate, route } from '../../navigation/router.ts';
import { StepPage, useForgetEndedSession } from './step-page.tsx';
import { undoEmailChangeMutation, confirmEmailMutation, accountLinkQuery, type AccountLinkQuery } from './operations.generated.ts';
import { resetPasswordMutation } from '../password-reset/operations.generated.ts';

const steps = { RESET: Reset, CONFIRM: Confirm, UNDO: Undo };

type Link = NonNullable<AccountLinkQuery['accountLink']>;

interface AccountLinkProps {
  /** Offers what a confirmed address makes possible, which belongs to a later area. */
  readonly AfterConfirming: ComponentType<{ readonly handle: string }>;
}

interface StepProps extends Omit<Link, 'purpose'>, AccountLinkProps {
  /** Calls `use` with the link's token, and shows the error page if the link has expired. */
  readonly redeem: <Result>(use: (token: string) => Promise<Result>) => Promise<Result>;
}

/** The page for links sent by email. Only its button changes anything, because email scanners open links too. */
export function AccountLink(props: AccountLinkProps) {
  useForgetEndedSession();
  return <LinkPage key={route.value.key} token={location.hash.slice(1)} {...props} />;
}

function LinkPage({ token, ...props }: AccountLinkProps & { readonly token: string }) {
  const [link, setLink] = useState<Link | Error | null>();
  const load = () => execute(accountLinkQuery, { token }).then(({ accountLink }) => setLink(accountLink), setLink);
  useEffect(() => void load(), []);
  const redeem: StepProps['redeem'] = (use) =>
    use(token).catch((error: ApiError) => {
      if (error.code === 'link-invalid') setLink(null);
      throw error;
    });

  if (link === undefined) return <Spinner />;
  if (link === null) return <InvalidLink />;
  if (link instanceof Error)
    return (
      <StepPage title={link.message}>
        <button class="button main" type="button" onClick={() => void load()}>
          {t('common.retry')}
        </button>
      </StepPage>
    );
  const Step = steps[link.purpose];
  return <Step {...link} {...props} redeem={redeem} />;
}

function Reset({ handle, redeem }: StepProps) {
  const choose = async ({ password = '' }: FormValues) => {
    const result = await redeem((token) => mutateOnce(resetPasswordMutation, { input: { token, password } }));
    if (session.peek() !== null) logOut();
    session.value = result.token;
    // The attacker who changed the email address may also have added a passkey.
    const isUndone = route.peek().query.has('undone');
    navigate(isUndone ? '/settings/account' : '/', { replace: true });
    if (isUndone) showToast(t('password.changedAfterUndo'));
    else showToast(t('password.changed'));
  };
  return (
    <StepPage title={t('password.choose')} handle={handle}>
      <Form submit={t('password.saveAndLogIn')} onSubmit={choose}>
        <label class="field">
          <span>{t('login.username')}</span>
          <input class="input" name="username" dir="ltr" autocomplete="username" value={handle} readOnly />
        </label>
        <PasswordField label={t('password.new')} isNew hint={t('password.changeHint')} />
      </Form>
    </StepPage>
  );
}

function Confirm({ handle, address, redeem, AfterConfirming }: StepProps) {
  const [isDone, setDone] = useState(false);
  return (
    <StepPage title={isDone ? t('email.confirmedTitle') : t('email.confirmTitle')} handle={handle}>
      <p>{rich('email.confirmHint', messageValues(handle, address))}</p>
      {isDone && <AfterConfirming handle={handle} />}
      {isDone ? (
        <a class="button main" href={siteUrl('/')}>
          {t('common.continue')}
        </a>
      ) : (
        <Form
          submit={t('common.confirm')}
          onSubmit={() => redeem((token) => mutateOnce(confirmEmailMutation, { input: { token } })).then(() => setDone(true))}
        >
          {null}
        </Form>
      )}
    </StepPage>
  );
}

function Undo({ handle, address, redeem }: StepProps) {
  const undo = async () => {
    const { resetToken } = await redeem((token) => mutateOnce(undoEmailChangeMutation, { input: { token } }));
    navigate(`/reset?undone#${resetToken}`, { replace: true });
  };
  return (
    <StepPage title={t('email.undoTitle')} handle={handle}>
      <p>{rich('email.undoHint', messageValues(handle, address))}</p>
      <Form submit={t('email.undo')} onSubmit={undo}>
        {null}
      </Form>
    </StepPage>
  );
}

function InvalidLink() {
  return (
    <StepPage title={t('email.invalidLink')}>
      <p>{t('email.invalidLinkHint')}</p>
      <a class="button main" href={siteUrl(route.value.path === '/confirm' ? '/settings/account' : '/forgot')}>
        {t('email.newLink')}
      </a>
    </StepPage>
  );
}

const messageValues = (handle: string, address: string | null) => ({ handle: <bdi>@{handle}</bdi>, address: <bdi>{address}</bdi> });
