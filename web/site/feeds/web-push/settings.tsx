import { useRef, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { allKinds, pushChoice, supportsPush, type PushKinds } from './preference.ts';
import { describePushError, requirePermission, turnPushOff, turnPushOn } from './subscription.ts';
import './settings.css';

const labels = [
  ['mentions', t('push.onMention')],
  ['answers', t('push.onReply')],
  ['messages', t('push.onMessage')],
  ['channels', t('channelNotices.onPush')],
] as const;

export function PushSettings() {
  const unsupportedText = isSecureContext ? t('push.unsupported') : t('push.needsHttps');
  return (
    <section class="push-settings">
      <h2>{t('push.title')}</h2>
      {supportsPush() ? <Choices /> : <p>{unsupportedText}</p>}
    </section>
  );
}

function Choices() {
  /** The optimistic value while a change is in flight. Null means off. */
  const [pending, setPending] = useState<PushKinds | null>();
  const [problem, setProblem] = useState('');
  const last = useRef(Promise.resolve());
  const kinds = pending === undefined ? pushChoice.value?.kinds : pending;
  const change = async (next: PushKinds | null) => {
    setProblem('');
    setPending(next);
    try {
      if (next) await requirePermission();
      const apply = () => (next ? turnPushOn(next) : turnPushOff());
      await (last.current = last.current.then(apply, apply));
    } catch (error) {
      setProblem(describePushError(error));
    }
    setPending((latest) => (latest === next ? undefined : latest));
  };
  return (
    <div aria-busy={pending !== undefined}>
      <p>{t('push.intro')}</p>
      <button class="button" type="button" onClick={() => void change(kinds ? null : allKinds)}>
        <Icon name="bell" /> {kinds ? t('push.disable') : t('push.enable')}
      </button>
      {kinds &&
        labels.map(([kind, label]) => (
          <label class="check" key={kind}>
            <input type="checkbox" checked={kinds[kind]} onChange={() => void change({ ...kinds, [kind]: !kinds[kind] })} />
            {label}
          </label>
        ))}
      {problem && (
        <p class="error" role="alert">
          {problem}
        </p>
      )}
    </div>
  );
}
