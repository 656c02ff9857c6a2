import { useState } from 'preact/hooks';
import type { ApiError } from '../../../base/api.ts';
import { site } from '../../../base/site.ts';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { Query } from '../../components/query.tsx';
import { changePrivacyMutation } from '../../identity/privacy/operations.generated.ts';
import { mutate } from '../../model/mutate.ts';
import { viewer } from '../../model/viewer.ts';
import { Address } from './address.tsx';
import { localOnlyQuery } from './operations.generated.ts';
import '../../graph/filters/settings.css';

export function FederationSettings() {
  if (!site.federates || !viewer.value) return null;
  const address = `${viewer.value.handle}@${site.federationHost}`;
  return (
    <section>
      <h2>{t('fediverse.otherServers')}</h2>
      <Query query={localOnlyQuery}>
        {({ privacy }) => <LocalOnlyChoice address={address} wasLocalOnly={privacy.localOnly} wasIndexable={privacy.indexable} />}
      </Query>
    </section>
  );
}

interface ChoiceProps {
  readonly address: string;
  readonly wasLocalOnly: boolean;
  readonly wasIndexable: boolean;
}

/** Both directions ask first: one ends follows, and the other lets other servers copy posts. */
function LocalOnlyChoice({ address, wasLocalOnly, wasIndexable }: ChoiceProps) {
  const [isLocalOnly, setLocalOnly] = useState(wasLocalOnly);
  const [isConfirming, setConfirming] = useState(false);
  const action = isLocalOnly ? t('fediverse.connect') : t('fediverse.keepLocal');
  const change = async () => {
    await mutate(changePrivacyMutation, { localOnly: !isLocalOnly });
    setLocalOnly(!isLocalOnly);
    setConfirming(false);
  };
  return (
    <>
      <div aria-live="polite">
        {isLocalOnly ? <p>{t('fediverse.isLocal')}</p> : <Address address={address} hint={t('fediverse.ownAddress')} />}
      </div>
      <div class="filter-settings" hidden={isLocalOnly}>
        <IndexableChoice wasOn={wasIndexable} />
      </div>
      <div class="lock-buttons">
        <button class="button" type="button" onClick={() => setConfirming(true)}>
          {action}
        </button>
      </div>
      {isConfirming && (
        <Dialog title={action} onClose={() => setConfirming(false)}>
          <Form submit={action} kind={isLocalOnly ? 'main' : 'danger'} onSubmit={change}>
            <p>{isLocalOnly ? t('fediverse.connectHint') : t('fediverse.keepLocalHint')}</p>
            <p>{t('fediverse.copies')}</p>
          </Form>
        </Dialog>
      )}
    </>
  );
}

function IndexableChoice({ wasOn }: { readonly wasOn: boolean }) {
  const [isOn, setOn] = useState(wasOn);
  const choose = async (indexable: boolean) => {
    setOn(indexable);
    await mutate(changePrivacyMutation, { indexable }).catch(({ message }: ApiError) => {
      setOn(!indexable);
      showToast(message);
    });
  };
  return (
    <label class="check">
      <input type="checkbox" checked={isOn} onChange={(event) => void choose(event.currentTarget.checked)} />
      <span>
        {t('fediverse.indexable')}
        <small>{t('fediverse.indexableHint')}</small>
      </span>
    </label>
  );
}
