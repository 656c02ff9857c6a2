import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { copyToClipboard } from '../../components/clipboard.ts';
import { isViewer } from '../../model/viewer.ts';
import { fediverseAddressQuery } from './operations.generated.ts';
import './address.css';

/** Explains on a local profile how to follow it from another server, unless the account is kept local. */
export function ProfileAddress({ handle }: { readonly handle: string }) {
  const [address, setAddress] = useState<string | null>();
  useEffect(() => {
    execute(fediverseAddressQuery, { handle }).then(
      ({ user }) => setAddress(user?.fediverseAddress),
      () => undefined,
    );
  }, [handle]);
  return address ? (
    <Address address={address} hint={isViewer(handle) ? t('fediverse.ownAddress') : t('fediverse.followFromElsewhere')} />
  ) : null;
}

export function Address({ address, hint }: { readonly address: string; readonly hint: string }) {
  return (
    <div class="fediverse-address">
      <small>{hint}</small>
      <bdi dir="ltr" translate={false}>
        @{address}
      </bdi>
      <button class="button small" type="button" onClick={() => void copyToClipboard(`@${address}`)}>
        {t('fediverse.copyAddress')}
      </button>
    </div>
  );
}
