import { t } from '../base/texts.ts';
import type { State } from './metrics.ts';
import { formatDuration } from './format.ts';

const labels: Readonly<Record<string, string>> = {
  gateway: t('dashboard.latency.gateway'),
  transport: t('dashboard.latency.transport'),
  actor: t('dashboard.latency.actor'),
  log: t('dashboard.latency.log'),
  projection: t('dashboard.latency.projection'),
  push: t('dashboard.latency.push'),
};

const descriptions: Readonly<Record<string, string>> = {
  gateway: t('dashboard.latency.gatewayHint'),
  transport: t('dashboard.latency.transportHint'),
  actor: t('dashboard.latency.actorHint'),
  log: t('dashboard.latency.logHint'),
  projection: t('dashboard.latency.projectionHint'),
  push: t('dashboard.latency.pushHint'),
};

/** How long a command takes, stage by stage. */
export function Stages({ stages }: Pick<State, 'stages'>) {
  const longest = Math.max(...stages.map(({ slowMs }) => slowMs ?? 0), 5);
  return (
    <section class="card stages">
      <h2>{t('dashboard.latency.title')}</h2>
      <dl>
        {stages.map(({ stage, medianMs, slowMs }) => (
          <div key={stage}>
            <dt>
              {labels[stage] ?? stage} <span class="soft">{descriptions[stage]}</span>
            </dt>
            <dd>{medianMs === null ? '–' : formatDuration(medianMs)}</dd>
            <dd class="bar">
              <i class="slow" style={{ width: `${((slowMs ?? 0) / longest) * 100}%` }} />
              <i class="median" style={{ width: `${((medianMs ?? 0) / longest) * 100}%` }} />
            </dd>
          </div>
        ))}
      </dl>
      <p class="soft">{t('dashboard.latency.legend')}</p>
    </section>
  );
}
