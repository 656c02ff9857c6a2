import { computed, signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { textParts } from '../../../src/words/text-parts.ts';
import { to } from '../../base/address.ts';
import { ask } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import { Murmuration } from '../../parts/murmuration.tsx';
import { SiteLinks } from '../about/links.tsx';
import { queries } from '../data/documents.ts';
import { notifications } from '../data/notifications.ts';
import { isHidden, personOf } from '../data/people.ts';
import { keepPost, postOf, postsInView } from '../data/posts.ts';
import type { Edge, Page, Person, Post } from '../data/types.ts';
import { viewer } from '../data/viewer.ts';
import { PersonRow } from './person-row.tsx';

const shownMax = 5;
const nearby = signal<{ readonly of: string; readonly people: readonly Person[] } | null>(null);

/** An answer or a mention may be an insult: it recommends nobody. */
function isForAll({ isReply, text }: Post): boolean {
  return !isReply && !textParts(text).some(({ type }) => type === 'mention');
}

/** Who wrote to the viewer, or in the thread in view. They do not stand beside their words as somebody to follow. */
const speaking = computed(() => {
  const told = viewer.value ? notifications().pages.value.flat() : [];
  const speakers = told.flatMap(({ node: { kind, actor } }) => (kind === 'REPLY' || kind === 'MENTION' ? actor.handle : []));
  return new Set([...speakers, ...postsInView.value.map((id) => postOf(id).value?.author.handle)]);
});

/** Has the viewer just followed one of them? */
export const hasFollowedNearby = computed(() => nearby.value?.people.some(({ handle }) => personOf(handle).value?.viewerFollows) === true);

/** People who write at the moment, and whom the viewer did not follow when they were looked up. */
function usePeopleNearby(): readonly Person[] {
  const me = viewer.value?.handle ?? '';
  useEffect(() => {
    if (nearby.peek()?.of === me) return;
    void ask<{ page: Page<Edge> }>(queries.everyone, { first: 60 })
      .then(({ page }) => {
        for (const { node } of page.edges) keepPost(node);
        const authors = new Map(page.edges.flatMap(({ node }) => (isForAll(node) ? [[node.author.handle, node.author]] : [])));
        const people = [...authors.values()].filter(({ handle, viewerFollows }) => handle !== me && !viewerFollows);
        nearby.value = { of: me, people };
      })
      .catch(() => undefined);
  }, [me]);
  if (nearby.value?.of !== me) return [];
  return nearby.value.people.filter(({ handle }) => !isHidden(handle) && !speaking.value.has(handle)).slice(0, shownMax);
}

export function PeopleNearby() {
  const people = usePeopleNearby();
  if (people.length === 0) return null;
  return (
    <section class="people-nearby">
      <h2>{t('Birds nearby')}</h2>
      {people.map(({ handle }) => (
        <PersonRow key={handle} handle={handle} />
      ))}
    </section>
  );
}

/** At the side, where there is room. */
export function Nearby() {
  const [mayWatch, setMayWatch] = useState(false);
  useEffect(() => {
    // Refused to all but operators.
    void ask(queries.mayWatch)
      .then(() => setMayWatch(true))
      .catch(() => undefined);
  }, []);
  return (
    <aside class="nearby" aria-label={t('Around')}>
      <div class="nearby-sky">
        <Murmuration />
      </div>
      <PeopleNearby />
      <footer>
        <SiteLinks />
        <a href={to('/graphiql')}>API</a>
        {mayWatch && <a href={to('/machine-room')}>{t('Machine room')}</a>}
      </footer>
    </aside>
  );
}
