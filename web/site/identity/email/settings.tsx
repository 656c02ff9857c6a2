import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { language, t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { send } from '../../model/mutate.ts';
import { withReauthentication } from '../accounts/reauthentication.tsx';
import { AddressForm, propose } from './address-form.tsx';
import { UndoLinks } from './undo-links.tsx';
import type { EmailAddressesQuery, Email } from './operations.generated.ts';
import { setEmailLanguageMutation, removeEmailMutation, emailAddressesQuery, cancelEmailChangeMutation } from './operations.generated.ts';

type Addresses = EmailAddressesQuery;

export function EmailSettings() {
  const [known, load] = useAddresses();
  if (!known) return null;
  return (
    <>
      {(known.sendsMail || known.email) && <CurrentAddress known={known} load={load} />}
      <UndoLinks current={known.email?.address} />
    </>
  );
}

function CurrentAddress({ known, load }: { readonly known: Addresses; readonly load: () => void }) {
  const [isEditing, setEditing] = useState(false);
  const heading = useRef<HTMLHeadingElement>(null);
  const { sendsMail, email, unconfirmedEmail } = known;
  const changed = () => {
    setEditing(false);
    // What had the focus may be gone.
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
          {button(t('common.remove'), () => withReauthentication(() => send(removeEmailMutation, { input: {} })))}
        </Address>
      )}
      {unconfirmedEmail && (
        <Address {...unconfirmedEmail} state={t('email.unconfirmed')}>
          {button(t('email.resend'), () => propose(unconfirmedEmail.address))}
          {button(t('common.cancel'), () => send(cancelEmailChangeMutation))}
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
        <small class={refused ? 'wrong' : undefined}>{refused ? t('email.bounced') : state}</small>
      </div>
      <div class="row">{children}</div>
    </div>
  );
}

function useAddresses(): [Addresses | undefined, () => void] {
  const [known, setKnown] = useState<Addresses>();
  const load = () => void execute(emailAddressesQuery).then(setKnown, () => undefined);
  useEffect(() => {
    load();
    // The link is opened in another tab.
    addEventListener('focus', load);
    return () => removeEventListener('focus', load);
  }, []);
  // The language is chosen on this page, and mails follow it.
  const ofMails = known?.email?.language ?? language;
  useEffect(() => {
    if (ofMails !== language) void send(setEmailLanguageMutation, { input: { language } }).catch(() => undefined);
  }, [ofMails]);
  return [known, load];
}
