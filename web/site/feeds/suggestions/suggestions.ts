import { computed, signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { ask } from '../../../base/api.ts';
import { arrived, isWritten } from '../notifications/live.ts';
import { isHidden, keepPerson, personOf } from '../../model/users.ts';
import { postOf, postsInView } from '../../model/posts.ts';
import { viewer } from '../../model/viewer.ts';
import { place } from '../../navigation/router.ts';
import { reported } from '../../moderation/reports/reported-users.ts';
import type { SuggestionsQuery } from './operations.generated.ts';
import { suggestionsQuery } from './operations.generated.ts';

type Suggestion = SuggestionsQuery['suggestions'][number];

const shownMax = 5;
const freshMs = 5 * 60_000;

const suggested = signal<readonly Suggestion[]>([]);
let asked: { readonly of: string | undefined; readonly at: number; readonly place: string } | undefined;

/** Who has just written to the viewer, or in the thread in view, may have insulted: they do not stand beside their words as somebody to follow. */
const leftOut = computed(() => {
  const speakers = arrived.value.flatMap(({ node }) => (isWritten(node) ? node.actor.handle : []));
  return new Set([...speakers, ...reported.value, ...postsInView.value.map((id) => postOf(id).value?.author.handle)]);
});

/** Has the viewer just followed one of them? */
export const hasFollowedNearby = computed(() => suggested.value.some(({ user }) => personOf(user.handle).value?.viewerFollows));

/** They change only when one goes to another place, so that no button moves away. */
export function useSuggestions(): readonly Suggestion[] {
  const me = viewer.value?.handle;
  const { key } = place.value;
  useEffect(() => {
    if (!asked || asked.of !== me) suggested.value = [];
    else if (asked.place === key || (Date.now() - asked.at < freshMs && !hasFollowedNearby.peek())) return;
    const asking = (asked = { of: me, at: Date.now(), place: key });
    void ask(suggestionsQuery).then(
      ({ suggestions }) => {
        if (asked !== asking) return;
        for (const { user } of suggestions) keepPerson(user);
        suggested.value = suggestions;
      },
      () => (asked = undefined),
    );
  }, [me, key]);
  return suggested.value.filter(({ user: { handle } }) => !isHidden(handle) && !leftOut.value.has(handle)).slice(0, shownMax);
}
