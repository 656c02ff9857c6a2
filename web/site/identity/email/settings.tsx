import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { language, t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { withReauthentication } from '../accounts/reauthentication.tsx';
import { AddressForm, requestEmailChange } from './address-form.tsx';
import { UndoLinks } from './undo-links.tsx';
import {
  setEmailLanguageMutation,
  removeEmailMutation,
  emailAddressesQuery,
  cancelEmailChangeMutation,
  type EmailAddressesQuery,
  type Email,
} from './operations.generated.ts';

type Addresses = EmailAddressesQuery;

export function EmailSettings() {
  const [addresses, load] = useAddresses();
  if (!addresses) return null;
  return (
    <>
      {(addresses.sendsMail || addresses.email) && <CurrentAddress addresses={addresses} load={load} />}
      <UndoLinks current={addresses.email?.address} />
    </>
  );
}

function CurrentAddress({ addresses, load }: { readonly addresses: Addresses; readonly load: () => void }) {
  const [isEditing, setEditing] = useState(false);
  const heading = useRef<HTMLHeadingElement>(null);
  const { sendsMail, email, unconfirmedEmail } = addresses;
  const changed = () => {
    setEditing(false);
    // The focused element may have been removed.
    heading.current?.focus();
    load();
  };
  const button = (text: string, act: () => Promise<unknown>) => (
    <button class="button small" type="button" onClick={() => void act().then(changed, (error: Error) => showToast(error.message))}>
      {text}
    </button>
  );
  return (
    <section class="addresses">
      <h2 ref={heading} tabIndex={-1}>
        {t('email.title')}
      </h2>
      <p>{t('email.intro')}</p>
      {email && (
        <Address {...email} state={t('email.confirmed')}>
          {button(t('common.remove'), () => withReauthentication(() => mutateOnce(removeEmailMutation, { input: {} })))}
        </Address>
      )}
      {unconfirmedEmail && (
        <Address {...unconfirmedEmail} state={t('email.unconfirmed')}>
          {button(t('email.resend'), () => requestEmailChange(unconfirmedEmail.address))}
          {button(t('common.cancel'), () => mutateOnce(cancelEmailChangeMutation))}
        </Address>
      )}
      {isEditing && <AddressForm onSent={changed} />}
      {sendsMail && !isEditing && (
        <button class="button" type="button" onClick={() => setEditing(true)}>
          {email || unconfirmedEmail ? t('email.change') : t('email.add')}
        </button>
      )}
    </section>
  );
}

function Address({ address, refused, state, children }: Email & { readonly state: string; readonly children: ComponentChildren }) {
  return (
    <div class="address">
      <div>
        <bdi>{address}</bdi>
        <small class={refused ? 'error' : undefined}>{refused ? t('email.bounced') : state}</small>
      </div>
      <div class="row">{children}</div>
    </div>
  );
}

export function useAddresses(): [Addresses | undefined, () => void] {
  const [addresses, setAddresses] = useState<Addresses>();
  const load = () => void execute(emailAddressesQuery).then(setAddresses, () => undefined);
  useEffect(() => {
    load();
    // The confirmation link is usually opened in another tab.
    addEventListener('focus', load);
    return () => removeEventListener('focus', load);
  }, []);
  // Keep the language of emails in sync with the language chosen on this page.
  const emailLanguage = addresses?.email?.language ?? language;
  useEffect(() => {
    if (emailLanguage !== language) void mutateOnce(setEmailLanguageMutation, { input: { language } }).catch(() => undefined);
  }, [emailLanguage]);
  return [addresses, load];
}
