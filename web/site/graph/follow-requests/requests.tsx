import { useEffect, useRef, useState } from 'preact/hooks';
import { to } from '../../../base/urls.ts';
import { ask } from '../../../base/api.ts';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { say } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { createPaged } from '../../model/pagination.ts';
import { keepPerson, personOf } from '../../model/users.ts';
import type { ListedPerson, Profile } from '../../model/types.ts';
import { changeViewer, viewer } from '../../model/viewer.ts';
import { Head } from '../../components/head.tsx';
import { PagedList } from '../../components/paged-list.tsx';
import { PersonRow } from '../relationships/user-row.tsx';
import { Menu } from '../../../ui/menu.tsx';
import { Empty } from '../../components/empty.tsx';
import { acceptFollower, anyRequest, removeFollower, requests } from './documents.ts';
import { SuspendedAccounts } from '../relationships/suspended.tsx';
import './requests.css';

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

/** In the list of one's own followers. */
export function FollowerMenu({ handle }: { readonly handle: string }) {
  const person = personOf(handle).value;
  if (!person?.followsViewer) return <span class="request-decision">{t('Does not follow you')}</span>;
  return (
    <Menu
      label={t('More about {name}', { name: person.name })}
      items={() => [{ icon: 'leave', text: t('Remove follower'), run: () => void remove(handle) }]}
    />
  );
}

export async function remove(handle: string): Promise<void> {
  if (!(await changeFollower(removeFollower, handle))) return;
  const done = t('@{handle} no longer follows you, and is not told.', { handle });
  say(viewer.peek()?.locked ? done : `${done} ${t('Anybody can follow you without asking.')}`);
}

async function changeFollower(document: string, handle: string): Promise<boolean> {
  try {
    const changed = await mutate<{ user: ListedPerson | null; viewer: Partial<Profile> }>(document, { handle });
    if (changed.user) keepPerson(changed.user);
    changeViewer(changed.viewer);
    return true;
  } catch (error) {
    say((error as ApiError).message);
    return false;
  }
}
