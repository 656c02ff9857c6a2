import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import { siteUrl } from '../../base/urls.ts';
import { DisplayName } from '../components/emoji-text.tsx';
import { UserAvatar } from '../components/user-avatar.tsx';
import { canSuggest } from '../feeds/suggestions/suggestions.ts';
import { HashtagRow } from '../feeds/trends/hashtag-row.tsx';
import { storeUser } from '../model/users.ts';
import { isViewer } from '../model/viewer.ts';
import { route } from '../navigation/router.ts';
import { highlightsQuery, type HighlightsQuery } from './highlights.generated.ts';
import '../feeds/trends/explore.css';
import './highlights.css';

const membersShownMax = 6;
const cacheMs = 5 * 60_000;

/** The trending hashtags and the newest members, except on the pages that list them anyway. */
export function Highlights({ showsMembers }: { readonly showsMembers: boolean }) {
  const data = useHighlights();
  if (!data) return null;
  const { path, query } = route.value;
  const members = data.directory.edges.map(({ node }) => node).filter(({ handle }) => !isViewer(handle) && canSuggest(handle));
  return (
    <>
      {data.trendingHashtags.length > 0 && !(path === '/explore' && query.has('trending')) && (
        <section class="highlights">
          <h2>{t('trends.hashtags')}</h2>
          {data.trendingHashtags.map((hashtag) => (
            <HashtagRow key={hashtag.tag} hashtag={hashtag} more={undefined} />
          ))}
        </section>
      )}
      {showsMembers && members.length > 0 && path !== '/members' && (
        <section class="highlights">
          <h2>{t('directory.newMembers')}</h2>
          <div class="new-members">
            {members.slice(0, membersShownMax).map((member) => (
              <a key={member.handle} href={siteUrl(`/@${member.handle}`)} translate={false}>
                <UserAvatar handle={member.handle} />
                <DisplayName of={member} />
              </a>
            ))}
          </div>
        </section>
      )}
    </>
  );
}

/** Refreshes only on navigation, so that links do not move under the pointer. */
function useHighlights(): HighlightsQuery | undefined {
  const [loaded, setLoaded] = useState<{ readonly data: HighlightsQuery; readonly at: number }>();
  useEffect(() => {
    if (loaded && Date.now() - loaded.at < cacheMs) return undefined;
    const controller = new AbortController();
    void execute(highlightsQuery, {}, controller.signal).then(
      (data) => {
        for (const { node } of data.directory.edges) storeUser(node);
        setLoaded({ data, at: Date.now() });
      },
      () => undefined,
    );
    return () => controller.abort();
  }, [route.value.key]);
  return loaded?.data;
}
