import { useRef, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { showToast } from '../../../ui/toast.tsx';
import { Query } from '../../components/query.tsx';
import { useAddresses } from '../../identity/email/settings.tsx';
import { mutate } from '../../model/mutate.ts';
import { emailDigestsQuery, setEmailDigestsMutation } from './operations.generated.ts';

export function EmailDigestSettings() {
  const [addresses] = useAddresses();
  if (!addresses?.sendsMail) return null;
  const { email } = addresses;
  return (
    <section>
      <h2>{t('digest.title')}</h2>
      <Query query={emailDigestsQuery}>{({ emailDigests }) => <Choice initial={emailDigests} />}</Query>
      <p>{t('digest.hint')}</p>
      {(!email || email.refused) && (
        <>
          <p>{t('digest.needsAddress')}</p>
          <a class="button" href={siteUrl('/settings/account')}>
            {t('email.add')}
          </a>
        </>
      )}
    </section>
  );
}

function Choice({ initial }: { readonly initial: boolean }) {
  const [isOn, setOn] = useState(initial);
  /** Resolves to the stored value. Changes are sent in order, so the last click wins. */
  const saved = useRef(Promise.resolve(initial));
  const save = async (enabled: boolean, before: boolean) => {
    try {
      await mutate(setEmailDigestsMutation, { enabled });
      showToast(t('common.saved'));
      return enabled;
    } catch (error) {
      setOn(before);
      showToast((error as Error).message);
      return before;
    }
  };
  const change = (enabled: boolean) => {
    setOn(enabled);
    saved.current = saved.current.then((before) => save(enabled, before));
  };
  return (
    <label class="check">
      <input type="checkbox" checked={isOn} onChange={(event) => change(event.currentTarget.checked)} />
      {t('digest.enable')}
    </label>
  );
}
