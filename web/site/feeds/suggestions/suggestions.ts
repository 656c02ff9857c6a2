import { computed, signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { recentSenders } from '../notifications/live.ts';
import { isMutedOrBlocked, storeUser, cachedUser } from '../../model/users.ts';
import { cachedPost, postsInView } from '../../model/posts.ts';
import { viewer } from '../../model/viewer.ts';
import { route } from '../../navigation/router.ts';
import { reported } from '../../moderation/reports/reported-users.ts';
import { suggestionsQuery, type SuggestionsQuery } from './operations.generated.ts';

type Suggestion = SuggestionsQuery['suggestions'][number];

const shownMax = 5;
const cacheMs = 5 * 60_000;

const suggested = signal<readonly Suggestion[]>([]);
/** The first request has ended, with or without success. */
export const areSuggestionsSettled = signal(false);
/** As of the last request, so it stays true while the viewer is choosing their first follows. */
export const followsNobody = signal(false);
let lastRequest: { readonly of: string | undefined; readonly at: number; readonly route: string } | undefined;

/**
 * Excludes users who were just reported, just mentioned the viewer or appear in the open thread. Their post may be abusive, and must not
 * appear beside a suggestion to follow them.
 */
const excluded = computed(() => {
  const inviter = suggested.value.find(({ source }) => source === 'INVITER')?.user.handle;
  return new Set([
    ...[...recentSenders.value].filter((handle) => handle !== inviter),
    ...reported.value,
    ...postsInView.value.map((id) => cachedPost(id).value?.author.handle),
  ]);
});

export function canSuggest(handle: string): boolean {
  return !isMutedOrBlocked(handle) && !excluded.value.has(handle);
}

export const hasFollowedSuggestion = computed(() => suggested.value.some(({ user }) => cachedUser(user.handle).value?.viewerFollows));

/** Suggestions refresh only on navigation, so that buttons do not move under the pointer. */
export function useSuggestions(): readonly Suggestion[] {
  const me = viewer.value?.handle;
  const { key, path } = route.value;
  useEffect(() => {
    // On a new site, people join by the minute.
    const mayBeStale = hasFollowedSuggestion.peek() || (path === '/' && (followsNobody.peek() || suggested.peek().length < shownMax));
    if (!lastRequest || lastRequest.of !== me) suggested.value = [];
    else if (lastRequest.route === key || (Date.now() - lastRequest.at < cacheMs && !mayBeStale)) return;
    const request = (lastRequest = { of: me, at: Date.now(), route: key });
    void execute(suggestionsQuery)
      .then(
        ({ suggestions, viewer: own }) => {
          if (lastRequest !== request) return;
          for (const { user } of suggestions) storeUser(user);
          suggested.value = suggestions;
          followsNobody.value = own?.followingCount === 0;
        },
        () => (lastRequest = undefined),
      )
      .then(() => (areSuggestionsSettled.value = true));
  }, [me, key]);
  return suggested.value.filter(({ user }) => canSuggest(user.handle)).slice(0, shownMax);
}
