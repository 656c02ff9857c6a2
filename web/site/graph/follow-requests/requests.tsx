import { useEffect, useRef, useState } from 'preact/hooks';
import { to } from '../../../base/urls.ts';
import { ask } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { createPaged } from '../../model/pagination.ts';
import { keepPerson, personOf } from '../../model/users.ts';
import type { ListedPerson } from '../../model/types.ts';
import { viewer } from '../../model/viewer.ts';
import { Head } from '../../components/head.tsx';
import { PagedList } from '../../components/paged-list.tsx';
import { PersonRow } from '../relationships/user-row.tsx';
import { Empty } from '../../components/empty.tsx';
import { acceptFollower, anyRequest, removeFollower, requests } from './documents.ts';
import { SuspendedAccounts } from '../blocks/suspended.tsx';
import './requests.css';
import { changeFollower } from './followers.tsx';

export function Requests() {
  const [list] = useState(() => createPaged(requests, {}, ({ node }: { cursor: string; node: ListedPerson }) => (keepPerson(node), node)));
  return (
    <>
      <Head title={t('Follow requests')} hasBack />
      <SuspendedAccounts among="REQUESTS" />
      <PagedList
        label={t('Follow requests')}
        list={list}
        keyOf={({ id }) => id}
        show={(person) => <PersonRow key={person.id} handle={person.handle} bio={person.bio} actions={<Decision person={person} />} />}
        empty={<Empty title={t('Nobody is waiting')} />}
      />
    </>
  );
}

/** The row stays, so that a second click does not decide about the next person. */
function Decision({ person: { handle, name } }: { readonly person: ListedPerson }) {
  const [isDecided, setDecided] = useState(false);
  const place = useRef<HTMLDivElement>(null);
  const decide = async (document: string) => {
    if (!(await changeFollower(document, handle))) return;
    place.current?.focus();
    setDecided(true);
  };
  const button = (action: string, document: string, kind = '') => (
    <button
      type="button"
      class={`button small ${kind}`}
      aria-label={t('{action} {name}', { action, name })}
      onClick={() => void decide(document)}
    >
      {action}
    </button>
  );
  const outcome = personOf(handle).value?.followsViewer ? t('Follows you') : t('Does not follow you');
  return (
    <div class="request-decision" ref={place} tabIndex={-1} aria-live="polite">
      {isDecided ? (
        outcome
      ) : (
        <>
          {button(t('Accept'), acceptFollower, 'main')}
          {button(t('Decline'), removeFollower)}
        </>
      )}
    </div>
  );
}

/** Requests wait also where their notification is old, or was held back. */
export function RequestsLink() {
  const [isWaiting, setWaiting] = useState(false);
  useEffect(() => {
    if (!viewer.peek()?.locked) return;
    void ask<{ followRequests: { edges: unknown[] } }>(anyRequest).then(
      ({ followRequests }) => setWaiting(followRequests.edges.length > 0),
      () => undefined,
    );
  }, []);
  if (!isWaiting) return null;
  return (
    <p class="requests-link">
      <a class="button small main" href={to('/requests')}>
        {t('Follow requests')}
      </a>
    </p>
  );
}
