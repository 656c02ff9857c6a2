import { useState } from 'preact/hooks';
import { t } from '../base/texts.ts';
import type { Trace } from './metrics.ts';
import { milliseconds } from './format.ts';

/** When one post was created, in the log, readable and pushed. */
export function PostTrace({ posts }: { readonly posts: readonly Trace[] }) {
  const [held, hold] = useState<Trace | null>(null);
  const shown = held ?? posts[0];
  return (
    <section class="card post">
      <header>
        <h2>{t('dashboard.trace.title')}</h2>
        {shown && (
          <button class="button small" aria-pressed={held !== null} onClick={() => hold(held === null ? shown : null)}>
            {held === null ? t('common.pause') : t('dashboard.trace.resume')}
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
      <ol class="way">
        {steps.map(([name, ms], index) => (
          <li key={name}>
            <b>{index === 0 ? '0' : `+${milliseconds(ms)}`}</b>
            <span>{name}</span>
          </li>
        ))}
      </ol>
    </>
  );
}
