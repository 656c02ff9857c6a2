import { useRef } from 'preact/hooks';
import { site } from '../../../base/site.ts';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { Query } from '../../components/query.tsx';
import { ActionButton } from '../../identity/accounts/login-controls.tsx';
import { withReauthentication } from '../../identity/accounts/reauthentication.tsx';
import { mutate } from '../../model/mutate.ts';
import { Address } from '../../federation/relationships/address.tsx';
import { MovedNotice } from './notice.tsx';
import {
  addAccountAliasMutation,
  cancelAccountMoveMutation,
  moveAccountMutation,
  moveSettingsQuery,
  removeAccountAliasMutation,
} from './operations.generated.ts';
import './moves.css';

type Reload = (change: { readonly position: string | null }) => Promise<void>;

export function MoveSettings() {
  const variables = useRef<{ atLeast?: string | null }>({}).current;
  return (
    <Query query={moveSettingsQuery} variables={variables}>
      {({ accountAliases, viewer }, runAgain) => {
        const reload: Reload = ({ position }) => {
          variables.atLeast = position;
          return runAgain();
        };
        return (
          <>
            {site.federates && viewer && <Address address={`${viewer.handle}@${site.federationHost}`} hint={t('moves.ownAddress')} />}
            <MoveIn aliases={accountAliases.map(({ handle }) => handle)} reload={reload} />
            <section>
              <h2>{t('moves.out')}</h2>
              {viewer?.movedTo ? <CancelMove target={viewer.movedTo.handle} reload={reload} /> : <MoveOut reload={reload} />}
            </section>
          </>
        );
      }}
    </Query>
  );
}

function MoveIn({ aliases, reload }: { readonly aliases: readonly string[]; readonly reload: Reload }) {
  return (
    <section>
      <h2>{t('moves.in')}</h2>
      <p>{t('moves.inHint')}</p>
      <ul class="aliases" aria-live="polite">
        {aliases.map((handle) => (
          <li key={handle}>
            <bdi dir="ltr" translate={false}>
              @{handle}
            </bdi>
            <ActionButton text={t('common.remove')} run={() => mutate(removeAccountAliasMutation, { handle }).then(reload)} />
          </li>
        ))}
      </ul>
      <Form submit={t('moves.addAlias')} onSubmit={({ address = '' }) => mutate(addAccountAliasMutation, { address }).then(reload)}>
        <AddressField label={t('moves.oldAccount')} />
      </Form>
      <a class="move-import" href={siteUrl('/settings/data')}>
        {t('moves.import')}
      </a>
    </section>
  );
}

function MoveOut({ reload }: { readonly reload: Reload }) {
  const move = async ({ address = '' }: FormValues) => {
    const moved = await withReauthentication(() => mutate(moveAccountMutation, { address }));
    return moved ? reload(moved) : 'unsaved';
  };
  return (
    <>
      <p>{t('moves.outHint')}</p>
      <Form submit={t('moves.submit')} kind="danger" onSubmit={move}>
        <AddressField label={t('moves.newAccount')} />
        <label class="check move-confirmation">
          <input type="checkbox" required />
          <span>{t('moves.confirm')}</span>
        </label>
      </Form>
    </>
  );
}

function CancelMove({ target, reload }: { readonly target: string; readonly reload: Reload }) {
  return (
    <>
      <MovedNotice target={target} />
      <p>{t('moves.cancelHint')}</p>
      <ActionButton text={t('moves.cancel')} run={() => mutate(cancelAccountMoveMutation, {}).then(reload)} />
    </>
  );
}

function AddressField({ label }: { readonly label: string }) {
  return (
    <label class="field">
      <span>{label}</span>
      <input
        class="input"
        name="address"
        dir="ltr"
        inputMode="email"
        autocapitalize="none"
        autocomplete="off"
        spellcheck={false}
        required
      />
    </label>
  );
}
