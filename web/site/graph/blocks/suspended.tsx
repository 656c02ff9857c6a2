import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { execute, type ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { changeViewer } from '../../model/viewer.ts';
import { openReportDialog } from '../../model/report-target.ts';
import { Query } from '../../components/query.tsx';
import {
  unmuteSuspendedMutation,
  unfollowSuspendedMutation,
  unblockSuspendedMutation,
  suspendedAccountsQuery,
  suspendedAccountQuery,
  removeSuspendedFollowerMutation,
  muteSuspendedMutation,
  blockSuspendedMutation,
  type SuspendedRelation,
  type SuspendedAccount,
} from './operations.generated.ts';
import { UserHandle } from '../../components/user-handle.tsx';
import '../follow-requests/requests.css';

const suspendedActions = {
  remove: removeSuspendedFollowerMutation,
  unfollow: unfollowSuspendedMutation,
  mute: muteSuspendedMutation,
  unmute: unmuteSuspendedMutation,
  block: blockSuspendedMutation,
  unblock: unblockSuspendedMutation,
};

const pageSize = 50;

/** The suspended accounts that one of the viewer's own lists omits. */
export function SuspendedAccounts({ among }: { readonly among: SuspendedRelation }) {
  const [accounts, setAccounts] = useState<readonly SuspendedAccount[]>([]);
  const [hasMore, setHasMore] = useState(false);
  const load = () =>
    execute(suspendedAccountsQuery, { among, first: pageSize, after: accounts.at(-1)?.handle }).then(
      (page) => {
        setAccounts([...accounts, ...page.accounts]);
        setHasMore(page.accounts.length === pageSize);
      },
      ({ message }: ApiError) => showToast(message),
    );
  useEffect(() => void load(), []);
  if (accounts.length === 0) return null;
  return (
    <details class="suspended-accounts">
      <summary>{t('follows.suspendedAccounts')}</summary>
      <p>{t('follows.suspendedHint')}</p>
      {accounts.map((account) => (
        <SuspendedRow key={account.handle} initial={account} />
      ))}
      {hasMore && (
        <button class="button small" type="button" onClick={() => void load()}>
          {t('common.showMore')}
        </button>
      )}
    </details>
  );
}

/** For a profile that was not found. It shows `children` unless the account is suspended. */
export function SuspendedProfile({ handle, children }: { readonly handle: string; readonly children: ComponentChildren }) {
  return (
    <Query key={handle} query={suspendedAccountQuery} variables={{ handle }}>
      {({ account }) =>
        account ? (
          <div class="suspended-accounts">
            <p>{t('follows.suspended')}</p>
            <SuspendedRow initial={account} />
          </div>
        ) : (
          children
        )
      }
    </Query>
  );
}

function SuspendedRow({ initial }: { readonly initial: SuspendedAccount }) {
  const [account, setAccount] = useState(initial);
  const row = useRef<HTMLDivElement>(null);
  const { id, handle } = account;
  const run = async (action: keyof typeof suspendedActions) => {
    changeViewer((await mutate(suspendedActions[action], { handle: id })).viewer);
    const updated = await execute(suspendedAccountQuery, { handle: id });
    // The button that had the focus may disappear.
    row.current?.focus();
    if (updated.account) setAccount(updated.account);
  };
  const button = (text: string, action: keyof typeof suspendedActions) => (
    <button type="button" class="button small" onClick={() => void run(action).catch(({ message }: ApiError) => showToast(message))}>
      {text}
    </button>
  );
  return (
    <div class="suspended-account" role="group" aria-label={`@${handle}`} ref={row} tabIndex={-1}>
      <b translate={false}>
        <UserHandle handle={handle} />
      </b>
      {account.followsViewer && button(t('follows.removeFollower'), 'remove')}
      {account.requestedViewer && button(t('common.decline'), 'remove')}
      {(account.viewerFollows || account.viewerRequested) && button(t('follows.unfollow'), 'unfollow')}
      {account.viewerMutes ? button(t('mutes.unmute'), 'unmute') : button(t('mutes.mute'), 'mute')}
      {account.viewerBlocks ? button(t('blocks.unblock'), 'unblock') : button(t('blocks.block'), 'block')}
      <button type="button" class="button small" onClick={() => openReportDialog({ handle, userId: id }, t('reports.user', { handle }))}>
        {t('reports.report')}
      </button>
    </div>
  );
}
