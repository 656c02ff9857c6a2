import { useEffect, useState } from 'preact/hooks';
import { isRemoteHandle } from '../../../src/text/addresses.ts';
import { ApiError, execute } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import { lazy } from '../../ui/lazy.tsx';
import { Spinner } from '../../ui/spinner.tsx';
import { Empty } from '../components/empty.tsx';
import { PageHeader } from '../components/page-header.tsx';
import type { Profile as ProfileData } from '../model/fragments.generated.ts';
import { storePost } from '../model/posts.ts';
import { cachedUser, dropProfile, storeUser } from '../model/users.ts';
import { viewer } from '../model/viewer.ts';
import { replaceHandle, route } from '../navigation/router.ts';
import { profileQuery } from './operations.generated.ts';

const ProfileContent = lazy(async () => (await import('./profile.tsx')).ProfileContent);
const SuspendedProfile = lazy(async () => (await import('../graph/blocks/suspended.tsx')).SuspendedProfile);
const UnknownProfile = lazy(async () => (await import('../federation/actors/unknown-profile.tsx')).UnknownProfile);

export function Profile({ handle }: { readonly handle: string }) {
  const error = useProfile(handle);
  // The code loads side by side with the profile, so that it adds no wait.
  useEffect(() => void ProfileContent.preload(), []);
  const user = cachedUser(handle).value;
  if (user?.createdAt === undefined) {
    return (
      <>
        <PageHeader title={user?.name ?? `@${handle}`} hasBack />
        {error ? <Missing handle={handle} error={error} /> : <Spinner />}
      </>
    );
  }
  return (
    <>
      <PageHeader title={user.name} hasBack />
      <ProfileContent key={user.id} profile={user as ProfileData} />
    </>
  );
}

function Missing({ handle, error }: { readonly handle: string; readonly error: ApiError }) {
  const empty = isRemoteHandle(handle) && error.code === 'NOT_FOUND' ? <UnknownProfile handle={handle} /> : <Empty title={error.message} />;
  return viewer.value && !error.isTransient ? <SuspendedProfile handle={handle}>{empty}</SuspendedProfile> : empty;
}

function useProfile(handle: string): ApiError | null {
  const [error, setError] = useState<ApiError | null>(null);
  const { key } = route.value;
  useEffect(() => {
    const controller = new AbortController();
    void execute(profileQuery, { handle }, controller.signal)
      .then(({ user }) => {
        for (const post of user?.pins ?? []) storePost(post);
        if (user) return replaceHandle(handle, storeUser(user).handle);
        dropProfile(handle);
        setError(new ApiError(t('profile.notFound', { handle }), 'NOT_FOUND'));
      })
      .catch((reason: unknown) => !controller.signal.aborted && setError(reason as ApiError));
    return () => controller.abort();
  }, [handle, key]);
  return error;
}
