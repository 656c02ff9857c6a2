import { signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { execute, type ApiError } from '../../../base/api.ts';
import { isMembersOnly } from '../../../base/site.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { storeUser } from '../../model/users.ts';
import { logIn } from './session.ts';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { returnAfterLogin } from '../../navigation/router.ts';
import type { User } from '../../model/fragments.generated.ts';
import { demoUsersQuery } from './demo-users.generated.ts';
import './login.css';

/** Some of the users that `--demo` creates, and their shared password. */
const names = ['June Okafor', 'ゆき', 'Raúl Costa', 'نور حداد', 'Amélie Dubois', 'Oskar Brandt'];
const password = 'murmuration';

const demoUsers = signal<readonly User[] | null>(null);

/** One-click logins for visitors. They appear only if all of the demo users exist. */
export function DemoUsers() {
  useEffect(() => {
    if (demoUsers.peek() || isMembersOnly.peek()) return;
    void execute(demoUsersQuery)
      .then(({ june, yuki, raul, noor, amelie, oskar }) => {
        const existing = [june, yuki, raul, noor, amelie, oskar].filter((user) => user !== null);
        existing.forEach(storeUser);
        demoUsers.value = existing.every(({ name }, index) => name === names[index]) && existing.length === names.length ? existing : [];
      })
      .catch(() => undefined);
  }, []);
  if (!demoUsers.value?.length) return null;
  const logInAs = (handle: string) => () =>
    void logIn(handle, password)
      .then(returnAfterLogin)
      .catch((error: unknown) => showToast((error as ApiError).message));
  return (
    <section class="demo-users" aria-label={t('welcome.demoLabel')}>
      <h2>{t('welcome.demoTitle')}</h2>
      <div>
        {demoUsers.value.map(({ handle, name }) => (
          <button key={handle} type="button" onClick={logInAs(handle)}>
            <UserAvatar handle={handle} />
            <bdi>{name.split(' ')[0]}</bdi>
          </button>
        ))}
      </div>
      <p>{t('welcome.demoNote')}</p>
    </section>
  );
}
