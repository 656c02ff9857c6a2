import { locale, t, translateServerMessage } from '../base/texts.ts';
import type { Run, State } from './metrics.ts';
import { formatNumber } from './format.ts';

const time = new Intl.DateTimeFormat(locale, { timeStyle: 'medium' });
const day = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' });

/** Shows the latest node event in large type, then fades it out. */
export function Headline({ happenings: [last] }: Pick<State, 'happenings'>) {
  return last ? (
    <p class="headline" key={`${last.at}${last.text}`}>
      {translateServerMessage({ ...last, message: last.text })}
    </p>
  ) : null;
}

export function NodeActivity({ happenings }: Pick<State, 'happenings'>) {
  return (
    <section class="card node-activity">
      <h2>{t('dashboard.history.title')}</h2>
      <ol aria-live="polite">
        {happenings.slice(0, 5).map(({ at, text, messageId, messageParameters }) => (
          <li key={`${at}${text}`}>
            <time class="soft" dir="auto">
              {time.format(new Date(at))}
            </time>{' '}
            {translateServerMessage({ message: text, messageId, messageParameters })}
          </li>
        ))}
      </ol>
      {happenings.length === 0 && <p class="soft">{t('dashboard.history.empty')}</p>}
    </section>
  );
}

/** Lists recent runs of the system with their throughput. */
export function Runs({ runs }: { readonly runs: readonly Run[] }) {
  const fastest = Math.max(...runs.map(({ speed }) => speed), 0.001);
  return (
    <section class="card runs">
      <h2>{t('dashboard.runs.title')}</h2>
      <ol>
        {runs.map(({ id, label, startedAt, endedAt, amount, speed }) => (
          <li key={id}>
            <span>
              {label === 'run' ? t('dashboard.runs.defaultLabel') : label}{' '}
              <bdi class="soft">{endedAt === null ? t('common.now') : day.format(new Date(startedAt))}</bdi>
            </span>
            <b>{t('dashboard.perSecond', { number: formatNumber(speed) })}</b>
            <div class="bar">
              <i class="median" style={{ width: `${(speed / fastest) * 100}%` }} />
            </div>
            <span class="soft">{t('dashboard.runs.events', { number: formatNumber(amount) })}</span>
          </li>
        ))}
      </ol>
    </section>
  );
}
