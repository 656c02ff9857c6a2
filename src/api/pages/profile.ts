import { translatorOf } from '../../i18n/catalogue.ts';
import type { Language } from '../../i18n/text.ts';
import { getUserTimeline } from '../../network/feeds/timelines/service.ts';
import { getUser } from '../../network/identity/accounts/service/profile.ts';
import type { Context } from '../../network/model/context.ts';
import { profileUrl } from '../../network/model/rows/user-row.ts';
import { renderProfileFields } from '../../network/model/html/linked-text.ts';
import { html } from '../../platform/html.ts';
import { renderArticles } from './article.ts';
import { renderAvatar, avatarPreview, renderImage } from './images.ts';
import type { PageContent } from './site-page.ts';
import { isolatedName, formatUserName, truncateForPreview, isolateMentions } from './text.ts';
import { remotePage } from './remote.ts';
import { textParts } from '../../text/text-parts.ts';
import { findAlternate } from './alternate.ts';
import { checkRenamed, type Renamed } from './renamed.ts';

const pageSize = 20;

/** `/@HANDLE`, with `?after=CURSOR` for older posts. Returns null if there is no such user. */
export async function profilePage(
  context: Context,
  language: Language,
  handle: string,
  after: string | null,
): Promise<PageContent | Renamed | null> {
  const user = await getUser(context, { handle });
  if (user === null) return null;
  const renamed = checkRenamed(user, handle);
  if (renamed) return renamed;
  if (user.remote) return remotePage(user, user.remote);
  const posts = await getUserTimeline(context, user.id, { first: pageSize, after, includeChannels: false });
  const timeline = await renderArticles(
    context,
    language,
    posts.edges.map(({ node }) => node),
  );
  const t = translatorOf(language);
  const { bio, header } = user;
  const counts = t('profile.counts', {
    posts: user.postCount,
    followers: user.followerCount,
    following: user.followingCount,
  });
  const { hasNextPage, endCursor } = posts.pageInfo;
  return {
    title: formatUserName(user),
    description: truncateForPreview(bio) || counts,
    url: profileUrl(context.clientInfo.publicUrl, user),
    alternate: await findAlternate(context, user),
    ownUrls: (user.fields ?? []).flatMap(({ value }) => textParts(value).flatMap((part) => (part.type === 'link' ? part.href : []))),
    kind: 'profile',
    image: avatarPreview(context, user),
    body: html`${header && renderImage(context, header, 'original', '')}
      <h1>${renderAvatar(context, user)} ${isolatedName(user)}</h1>
      ${bio && html`<p class="text" dir="auto">${isolateMentions(bio)}</p>`} ${user.bot && html`<p>${t('profileFields.bot')}</p>`}
      ${renderProfileFields(user, '.')}
      <p>${counts}</p>
      ${timeline} ${hasNextPage && html`<p><a href="./@${user.handle}?after=${endCursor}">${t('profile.olderPosts')}</a></p>`}`,
  };
}
