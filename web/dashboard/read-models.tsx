import { t } from '../base/texts.ts';
import type { State } from './metrics.ts';
import { formatNumber } from './format.ts';

const labels: Readonly<Record<string, string>> = {
  network: t('dashboard.readModel.network'),
  search: t('dashboard.readModel.search'),
  statistics: t('dashboard.readModel.statistics'),
};

/** Shows each read model's lag, and the error if its projection has stopped. */
export function ReadModels({ projections, replay }: Pick<State, 'projections' | 'replay'>) {
  return (
    <section class="card models">
      <h2>{t('dashboard.readModels')}</h2>
      <ul class="list">
        {projections === null && <li class="stopped">{t('dashboard.readModel.noDatabase')}</li>}
        {projections?.map(({ name, lagEvents, rebuilding, stoppedBy }) => (
          <li key={name} class={stoppedBy === null ? '' : 'stopped'}>
            <b>{labels[name] ?? name}</b>
            <span class="status">
              {lagEvents === 0 ? t('dashboard.readModel.upToDate') : t('dashboard.readModel.lag', { number: formatNumber(lagEvents) })}
            </span>
            {rebuilding && <span class="soft">{t('dashboard.readModel.rebuilding')}</span>}
            {stoppedBy !== null && <span class="reason">{t('dashboard.readModel.stopped', { cause: stoppedBy })}</span>}
          </li>
        ))}
      </ul>
      {replay && (
        <p class="replay">
          <progress value={replay.done} max={Math.max(replay.total, replay.done)} />{' '}
          {t('dashboard.readModel.replayed', { done: formatNumber(replay.done), all: formatNumber(replay.total) })}
        </p>
      )}
    </section>
  );
}
