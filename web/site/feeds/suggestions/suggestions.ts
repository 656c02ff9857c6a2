import { computed, signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { arrived, isWritten } from '../notifications/live.ts';
import { isHidden, storeUser, userOf } from '../../model/users.ts';
import { postOf, postsInView } from '../../model/posts.ts';
import { viewer } from '../../model/viewer.ts';
import { route } from '../../navigation/router.ts';
import { reported } from '../../moderation/reports/reported-users.ts';
import type { SuggestionsQuery } from './operations.generated.ts';
import { suggestionsQuery } from './operations.generated.ts';

type Suggestion = SuggestionsQuery['suggestions'][number];

const shownMax = 5;
const freshMs = 5 * 60_000;

const suggested = signal<readonly Suggestion[]>([]);
let asked: { readonly of: string | undefined; readonly at: number; readonly route: string } | undefined;

/** Who has just written to the viewer, or in the thread in view, may have insulted: they do not stand beside their words as somebody to follow. */
const leftOut = computed(() => {
  const speakers = arrived.value.flatMap(({ node }) => (isWritten(node) ? node.actor.handle : []));
  return new Set([...speakers, ...reported.value, ...postsInView.value.map((id) => postOf(id).value?.author.handle)]);
});

/** Has the viewer just followed one of them? */
export const hasFollowedSuggestion = computed(() => suggested.value.some(({ user }) => userOf(user.handle).value?.viewerFollows));

/** They change only when one goes to another place, so that no button moves away. */
export function useSuggestions(): readonly Suggestion[] {
  const me = viewer.value?.handle;
  const { key } = route.value;
  useEffect(() => {
    if (!asked || asked.of !== me) suggested.value = [];
    else if (asked.route === key || (Date.now() - asked.at < freshMs && !hasFollowedSuggestion.peek())) return;
    const request = (asked = { of: me, at: Date.now(), route: key });
    void execute(suggestionsQuery).then(
      ({ suggestions }) => {
        if (asked !== request) return;
        for (const { user } of suggestions) storeUser(user);
        suggested.value = suggestions;
      },
      () => (asked = undefined),
    );
  }, [me, key]);
  return suggested.value.filter(({ user: { handle } }) => !isHidden(handle) && !leftOut.value.has(handle)).slice(0, shownMax);
}
