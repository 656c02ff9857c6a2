import { t, translated } from '../base/texts.ts';
import type { State } from './metrics.ts';
import { milliseconds } from './format.ts';

const descriptions: Readonly<Record<string, string>> = {
  gateway: t('from the request to its answer'),
  transport: t('to the actor and back'),
  actor: t('the actor decides'),
  log: t('until it is on disk'),
  projection: t('until it can be read'),
  push: t('until it is pushed'),
};

/** How long a command takes, stage by stage. */
export function Stages({ stages }: Pick<State, 'stages'>) {
  const longest = Math.max(...stages.map(({ slowMs }) => slowMs ?? 0), 5);
  return (
    <section class="card stages">
      <h2>{t('The way of a command')}</h2>
      <dl>
        {stages.map(({ stage, medianMs, slowMs }) => (
          <div key={stage}>
            <dt>
              {translated(stage)} <span class="soft">{descriptions[stage]}</span>
            </dt>
            <dd>{medianMs === null ? '–' : milliseconds(medianMs)}</dd>
            <dd class="bar">
              <i class="slow" style={{ width: `${((slowMs ?? 0) / longest) * 100}%` }} />
              <i class="median" style={{ width: `${((medianMs ?? 0) / longest) * 100}%` }} />
            </dd>
          </div>
        ))}
      </dl>
      <p class="soft">{t('Half of all are as fast as the bar, 95 of 100 as the thin line.')}</p>
    </section>
  );
}
