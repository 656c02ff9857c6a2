import { useRef, useState } from 'preact/hooks';
import { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { pushChoice } from './preference.ts';
import type { PushKinds } from './preference.ts';
import { turnPushOff, turnPushOn } from './subscription.ts';
import './settings.css';

const labels = [
  ['mentions', t('When somebody mentions me')],
  ['answers', t('When somebody answers')],
  ['messages', t('When somebody sends me a message')],
] as const;

export function PushSettings() {
  const whyNot = isSecureContext
    ? t('This browser has no push. On an iPhone, choose Share and Add to Home Screen, and open the site from there.')
    : t('Push needs a site that is served over HTTPS.');
  return (
    <section class="push-settings">
      <h2>{t('Push on this device')}</h2>
      {'serviceWorker' in navigator && 'PushManager' in window ? <Choices /> : <p>{whyNot}</p>}
    </section>
  );
}

function Choices() {
  /** Shown while it is on its way. Null is off. */
  const [wished, setWished] = useState<PushKinds | null>();
  const [problem, setProblem] = useState('');
  const last = useRef(Promise.resolve());
  const kinds = wished === undefined ? pushChoice.value?.kinds : wished;
  const change = async (next: PushKinds | null) => {
    setProblem('');
    setWished(next);
    try {
      // At once: Safari asks only while the click is fresh.
      if (next && Notification.permission !== 'granted' && (await Notification.requestPermission()) !== 'granted') {
        throw new ApiError(t('The browser does not let this site notify you. Allow it in the settings of the browser.'), 'FORBIDDEN');
      }
      const apply = () => (next ? turnPushOn(next) : turnPushOff());
      await (last.current = last.current.then(apply, apply));
    } catch (error) {
      setProblem(error instanceof ApiError ? error.message : t('The browser cannot reach its push service. Try again later.'));
    }
    setWished((latest) => (latest === next ? undefined : latest));
  };
  return (
    <div aria-busy={wished !== undefined}>
      <p>{t('Hear of mentions and answers while the site is closed. It ends when you log out.')}</p>
      <button class="button" type="button" onClick={() => void change(kinds ? null : { mentions: true, answers: true, messages: true })}>
        <Icon name="bell" /> {kinds ? t('Turn push off') : t('Turn push on')}
      </button>
      {kinds &&
        labels.map(([kind, label]) => (
          <label class="check" key={kind}>
            <input type="checkbox" checked={kinds[kind]} onChange={() => void change({ ...kinds, [kind]: !kinds[kind] })} />
            {label}
          </label>
        ))}
      {problem && (
        <p class="wrong" role="alert">
          {problem}
        </p>
      )}
    </div>
  );
}
