import { useState } from 'preact/hooks';
import { t } from '../base/texts.ts';
import type { Trace } from './metrics.ts';
import { formatDuration } from './format.ts';

/** Shows when a recent post was created, committed, projected and delivered to subscribers. */
export function PostTrace({ posts }: { readonly posts: readonly Trace[] }) {
  const [paused, setPaused] = useState<Trace | null>(null);
  const shown = paused ?? posts[0];
  return (
    <section class="card post">
      <header>
        <h2>{t('dashboard.trace.title')}</h2>
        {shown && (
          <button class="button small" aria-pressed={paused !== null} onClick={() => setPaused(paused === null ? shown : null)}>
            {paused === null ? t('common.pause') : t('dashboard.trace.resume')}
          </button>
        )}
      </header>
      {shown ? <Steps key={shown.createdAt} trace={shown} /> : <p class="soft">{t('dashboard.trace.empty')}</p>}
    </section>
  );
}

function Steps({ trace }: { readonly trace: Trace }) {
  const created = Date.parse(trace.createdAt);
  const since = (time: string) => Math.max(0, Date.parse(time) - created);
  const steps = [
    [t('dashboard.trace.created'), 0],
    [t('dashboard.trace.committed'), since(trace.committedAt)],
    [t('dashboard.trace.readable'), since(trace.projectedAt)],
    [t('dashboard.trace.delivered'), since(trace.pushedAt)],
  ] as const;
  return (
    <>
      <blockquote dir="auto">
        {trace.post ? trace.post.text || t('dashboard.trace.imagesOnly') : t('dashboard.trace.unavailable')}
      </blockquote>
      <p class="soft">{trace.post?.author.name}</p>
      <ol class="trace-steps">
        {steps.map(([name, ms], index) => (
          <li key={name}>
            <b>{index === 0 ? '0' : `+${formatDuration(ms)}`}</b>
            <span>{name}</span>
          </li>
        ))}
      </ol>
    </>
  );
}
