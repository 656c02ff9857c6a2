import { signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { storeUser } from '../../model/users.ts';
import { logIn } from './session.ts';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { returnAfterSignIn } from '../../navigation/router.ts';
import type { User } from '../../model/fragments.generated.ts';
import { demoUsersQuery } from './demo-users.generated.ts';
import './login.css';

/** Some of those who live in a system that was started with `--demo`, and the password that they all have. */
const names = ['June Okafor', 'ゆき', 'Raúl Costa', 'نور حداد', 'Amélie Dubois', 'Oskar Brandt'];
const password = 'murmuration';

const people = signal<readonly User[] | null>(null);

/** Lends somebody to whoever wants to look around. Only where all of them live, as in a demo. */
export function DemoUsers() {
  useEffect(() => {
    if (people.peek()) return;
    void execute(demoUsersQuery)
      .then(({ june, yuki, raul, noor, amelie, oskar }) => {
        const living = [june, yuki, raul, noor, amelie, oskar].filter((user) => user !== null);
        living.forEach(storeUser);
        people.value = living.every(({ name }, index) => name === names[index]) && living.length === names.length ? living : [];
      })
      .catch(() => undefined);
  }, []);
  if (!people.value?.length) return null;
  const borrow = (handle: string) => () =>
    void logIn(handle, password)
      .then(returnAfterSignIn)
      .catch((error: unknown) => showToast((error as ApiError).message));
  return (
    <section class="demo-people" aria-label={t('welcome.demoLabel')}>
      <h2>{t('welcome.demoTitle')}</h2>
      <div>
        {people.value.map(({ handle, name }) => (
          <button key={handle} type="button" onClick={borrow(handle)}>
            <UserAvatar handle={handle} />
            <bdi>{name.split(' ')[0]}</bdi>
          </button>
        ))}
      </div>
      <p>{t('welcome.demoNote')}</p>
    </section>
  );
}
