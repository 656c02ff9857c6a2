import { useEffect } from 'preact/hooks';
import { t } from '../base/texts.ts';
import { Chart } from './chart.tsx';
import { Backups } from './backups.tsx';
import { Findings } from './findings.tsx';
import { backups, findings, isDisconnected, pictures, accessError, runs, eventRates, start, state, type Rate } from './metrics.ts';
import { NodeActivity, Headline, Runs } from './history.tsx';
import { Nodes } from './nodes.tsx';
import { PostTrace } from './post-trace.tsx';
import { MediaStatus } from './media-status.tsx';
import { ReadModels } from './read-models.tsx';
import { Stages } from './stages.tsx';

const disconnectedText = t('dashboard.disconnected');

export function Dashboard() {
  useEffect(start, []);
  if (accessError.value !== null) return <AccessDenied message={accessError.value} />;
  const current = state.value;
  if (current === null)
    return findings.value.length > 0 ? (
      <main class="dashboard">
        <Findings findings={findings.value} />
      </main>
    ) : (
      <main class="notice">{isDisconnected.value ? <p role="status">{disconnectedText}</p> : <p>{t('dashboard.loading')}</p>}</main>
    );
  const ofKind = (kind: string): readonly Rate[] => current.rates.filter((rate) => rate.kind === kind);
  return (
    <main class="dashboard">
      <header class="top">
        <a href="./">
          <img src="./icon.svg" alt="" width="40" height="40" />
          <h1>{t('dashboard.title')}</h1>
        </a>
        {isDisconnected.value ? <p role="status">{disconnectedText}</p> : <Headline happenings={current.happenings} />}
      </header>
      <Findings findings={findings.value} />
      <Chart
        title={t('dashboard.commands')}
        description={t('dashboard.commandsUnit')}
        counts={current.history.commands}
        types={ofKind('commands')}
      />
      <Chart
        title={t('dashboard.events')}
        description={t('dashboard.eventsUnit')}
        counts={current.history.events}
        types={eventRates.value}
      />
      <Chart
        title={t('dashboard.readModels')}
        description={t('dashboard.readModelsUnit')}
        counts={current.history.projected}
        types={ofKind('projected')}
      />
      <Chart
        title={t('dashboard.subscriptions')}
        description={t('dashboard.subscriptionsUnit')}
        counts={current.history.pushed}
        types={ofKind('pushes')}
      />
      <Nodes nodes={current.nodes} />
      <Stages stages={current.stages} />
      <PostTrace posts={current.posts} />
      <NodeActivity happenings={current.happenings} />
      <ReadModels projections={current.projections} replay={current.replay} />
      <Runs runs={runs.value} />
      {backups.value && <Backups {...backups.value} />}
      {pictures.value && <MediaStatus {...pictures.value} />}
    </main>
  );
}

function AccessDenied({ message }: { readonly message: string }) {
  return (
    <main class="notice">
      <h1>{t('dashboard.title')}</h1>
      <p>{message}</p>
      <a class="button main" href="./login">
        {t('login.logIn')}
      </a>
    </main>
  );
}
