import { t, translated } from '../base/texts.ts';
import type { State } from './metrics.ts';
import { figure } from './format.ts';

/** How far behind the log each one is, and why one does not go on. */
export function ReadModels({ projections, replay }: Pick<State, 'projections' | 'replay'>) {
  return (
    <section class="card models">
      <h2>{t('Read models')}</h2>
      <ul class="list">
        {projections === null && <li class="stopped">{t('The database does not answer.')}</li>}
        {projections?.map(({ name, lagEvents, rebuilding, stoppedBy }) => (
          <li key={name} class={stoppedBy === null ? '' : 'stopped'}>
            <b>{translated(name)}</b>
            <span class="does">{lagEvents === 0 ? t('up to date') : t('{number} events behind', { number: figure(lagEvents) })}</span>
            {rebuilding && <span class="soft">{t('is built again')}</span>}
            {stoppedBy !== null && <span class="why">{t('stopped by {cause}', { cause: stoppedBy })}</span>}
          </li>
        ))}
      </ul>
      {replay && (
        <p class="replay">
          <progress value={replay.done} max={Math.max(replay.total, replay.done)} />{' '}
          {t('{done} of {all} events read again', { done: figure(replay.done), all: figure(replay.total) })}
        </p>
      )}
    </section>
  );
}
