import { signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { ask } from '../../../base/api.ts';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { say } from '../../../ui/toast.tsx';
import { keepPerson } from '../../model/users.ts';
import { logIn } from './session.ts';
import { Face } from '../../components/user-avatar.tsx';
import { enter } from '../../navigation/router.ts';
import type { Person } from '../../model/fragments.generated.ts';
import { demoUsersQuery } from './demo-users.generated.ts';
import './login.css';

/** Some of those who live in a system that was started with `--demo`, and the password that they all have. */
const names = ['June Okafor', 'ゆき', 'Raúl Costa', 'نور حداد', 'Amélie Dubois', 'Oskar Brandt'];
const password = 'murmuration';

const people = signal<readonly Person[] | null>(null);

/** Lends somebody to whoever wants to look around. Only where all of them live, as in a demo. */
export function DemoPeople() {
  useEffect(() => {
    if (people.peek()) return;
    void ask(demoUsersQuery)
      .then(({ june, yuki, raul, noor, amelie, oskar }) => {
        const living = [june, yuki, raul, noor, amelie, oskar].filter((user) => user !== null);
        living.forEach(keepPerson);
        people.value = living.every(({ name }, index) => name === names[index]) && living.length === names.length ? living : [];
      })
      .catch(() => undefined);
  }, []);
  if (!people.value?.length) return null;
  const borrow = (handle: string) => () =>
    void logIn(handle, password)
      .then(enter)
      .catch((error: unknown) => say((error as ApiError).message));
  return (
    <section class="demo-people" aria-label={t('Try it as somebody of the demo')}>
      <h2>{t('Just looking? Be somebody for a while.')}</h2>
      <div>
        {people.value.map(({ handle, name }) => (
          <button key={handle} type="button" onClick={borrow(handle)}>
            <Face handle={handle} />
            <bdi>{name.split(' ')[0]}</bdi>
          </button>
        ))}
      </div>
      <p>{t('This town is made up. A language model wrote its texts.')}</p>
    </section>
  );
}
