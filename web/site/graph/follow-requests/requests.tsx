import { useEffect, useRef, useState } from 'preact/hooks';
import { siteUrl } from '../../../base/urls.ts';
import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { createPaged } from '../../model/pagination.ts';
import { storeUser, cachedUser } from '../../model/users.ts';
import { viewer } from '../../model/viewer.ts';
import { PageHeader } from '../../components/page-header.tsx';
import { PagedList } from '../../components/paged-list.tsx';
import { UserRow } from '../relationships/user-row.tsx';
import { Empty } from '../../components/empty.tsx';
import { SuspendedAccounts } from '../blocks/suspended.tsx';
import './requests.css';
import { changeFollower, type FollowerMutation } from './followers.tsx';
import type { User } from '../../model/fragments.generated.ts';
import { removeFollowerMutation, hasFollowRequestsQuery, followRequestsQuery, acceptFollowerMutation } from './operations.generated.ts';

export function Requests() {
  const [list] = useState(() => createPaged(followRequestsQuery, {}, ({ node }) => storeUser(node)));
  return (
    <>
      <PageHeader title={t('follows.requests')} hasBack />
      <SuspendedAccounts among="REQUESTS" />
      <PagedList
        label={t('follows.requests')}
        list={list}
        keyOf={({ id }) => id}
        renderItem={(user) => (
          <UserRow
            key={user.id}
            handle={user.handle}
            bio={user.bio}
            note={user.remote && t('fediverse.followerNote')}
            actions={<Decision user={user} />}
          />
        )}
        empty={<Empty title={t('follows.noRequests')} />}
      />
    </>
  );
}

/** The row stays after a decision, so that a double click cannot accept or decline the next request. */
function Decision({ user: { handle, name } }: { readonly user: User }) {
  const [isDecided, setDecided] = useState(false);
  const container = useRef<HTMLDivElement>(null);
  const decide = async (document: FollowerMutation) => {
    if (!(await changeFollower(document, handle))) return;
    container.current?.focus();
    setDecided(true);
  };
  const button = (action: string, document: FollowerMutation, kind = '') => (
    <button
      type="button"
      class={`button small ${kind}`}
      aria-label={t('common.actionOn', { action, name })}
      onClick={() => void decide(document)}
    >
      {action}
    </button>
  );
  const outcome = cachedUser(handle).value?.followsViewer ? t('profile.followsYou') : t('follows.notFollower');
  return (
    <div class="request-decision" ref={container} tabIndex={-1} aria-live="polite">
      {isDecided ? (
        outcome
      ) : (
        <>
          {button(t('follows.accept'), acceptFollowerMutation, 'main')}
          {button(t('common.decline'), removeFollowerMutation)}
        </>
      )}
    </div>
  );
}

/** Links to pending requests, whose notifications may be old or filtered. */
export function RequestsLink() {
  const [isWaiting, setWaiting] = useState(false);
  useEffect(() => {
    if (!viewer.peek()?.locked) return;
    void execute(hasFollowRequestsQuery).then(
      ({ followRequests }) => setWaiting(followRequests.edges.length > 0),
      () => undefined,
    );
  }, []);
  if (!isWaiting) return null;
  return (
    <p class="requests-link">
      <a class="button small main" href={siteUrl('/requests')}>
        {t('follows.requests')}
      </a>
    </p>
  );
}
