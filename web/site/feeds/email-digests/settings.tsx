import { useRef, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { showToast } from '../../../ui/toast.tsx';
import { Query } from '../../components/query.tsx';
import { useAddresses } from '../../identity/email/settings.tsx';
import { mutate } from '../../model/mutate.ts';
import { offersChannels } from '../../model/unread.ts';
import { isViewer } from '../../model/viewer.ts';
import { emailDigestsQuery, setEmailDigestsMutation, type EmailDigestsQuery } from './operations.generated.ts';
import './settings.css';

export function EmailDigestSettings() {
  const [addresses] = useAddresses();
  if (!addresses?.sendsMail) return null;
  const { email } = addresses;
  return (
    <section>
      <h2>{t('digest.title')}</h2>
      <Choices />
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

/** Follows the confirmation of an address. Its link may have opened in a browser in which its owner is not logged in. */
export function EmailDigestOffer({ handle }: { readonly handle: string }) {
  return (
    <div class="digest-offer">
      {isViewer(handle) ? <Choices /> : <a href={siteUrl('/settings/notifications')}>{t('unsubscribe.settings')}</a>}
    </div>
  );
}

function Choices() {
  return (
    <>
      <Query query={emailDigestsQuery}>{(initial) => <Checkboxes initial={initial} />}</Query>
      <p>{t('digest.hint')}</p>
    </>
  );
}

function Checkboxes({ initial }: { readonly initial: EmailDigestsQuery }) {
  const [choice, setChoice] = useState(initial);
  /** Resolves to the stored value. Changes are sent in order, so the last click wins. */
  const saved = useRef(Promise.resolve(initial));
  const save = async (next: EmailDigestsQuery, before: EmailDigestsQuery) => {
    try {
      await mutate(setEmailDigestsMutation, next);
      showToast(t('common.saved'));
      return next;
    } catch (error) {
      setChoice(before);
      showToast((error as Error).message);
      return before;
    }
  };
  const change = (next: EmailDigestsQuery) => {
    setChoice(next);
    saved.current = saved.current.then((before) => save(next, before));
  };
  return (
    <>
      <label class="check">
        <input
          type="checkbox"
          checked={choice.enabled}
          onChange={(event) => change({ enabled: event.currentTarget.checked, includeChannels: event.currentTarget.checked })}
        />
        {t('digest.enable')}
      </label>
      {(offersChannels() || initial.includeChannels) && (
        <label class="check">
          <input
            type="checkbox"
            checked={choice.includeChannels}
            onChange={(event) => change({ enabled: true, includeChannels: event.currentTarget.checked })}
          />
          {t('digest.includeChannels')}
        </label>
      )}
    </>
  );
}
