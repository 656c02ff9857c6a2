import { unescape } from 'node:querystring';
import { limits } from '../../config/limits.ts';
import { translatorOf } from '../../i18n/catalogue.ts';
import type { Language } from '../../i18n/text.ts';
import { attachmentsOf, displayTextOf, postUrl, visibilityOf } from '../../network/content/posts/presentation.ts';
import { getPostByUrl } from '../../network/content/posts/service/read.ts';
import { getLine, listAncestors, listDescendants } from '../../network/content/threads/service/read.ts';
import type { Context } from '../../network/model/context.ts';
import type { PostRow } from '../../network/model/rows/post-row.ts';
import { html } from '../../platform/html.ts';
import { renderArticles, listNamedUsers } from './article.ts';
import { avatarPreview, toPreviewImage } from './images.ts';
import type { PageContent } from './site-page.ts';
import { isolatedName, formatUserName, truncateForPreview } from './text.ts';
import { remotePage } from './remote.ts';
import { findAlternate } from './alternate.ts';
import { checkRenamed, type Renamed } from './renamed.ts';
import { withCurrentHandles } from '../../network/model/html/mentions.ts';

const repliesMax = 100;

/** `/@HANDLE/NUMBER`: a post with its ancestors and replies. Returns null if there is no such public post. */
export async function postPage(context: Context, language: Language, url: string): Promise<PageContent | Renamed | null> {
  const post = await getPostByUrl(context, { url });
  if (post === null) return null;
  const renamed = checkRenamed(post.author, unescape(url.split('/').at(-2)!));
  if (renamed) return renamed;
  if (post.remote) return remotePage(post.author, post.remote);
  const [ancestors, replies] = await Promise.all([
    listAncestors(context, post, limits.contextAncestorsMax),
    listShownReplies(context, post),
  ]);
  const [above, chosen, below] = await Promise.all([ancestors, [post], replies].map((posts) => renderArticles(context, language, posts)));
  const t = translatorOf(language);
  const text = withCurrentHandles(displayTextOf(post, t), await listNamedUsers(context, post), post.resolvedNames);
  const media = attachmentsOf(post);
  // A link preview cannot hide an image behind a content warning.
  const shown = post.sensitive || post.contentWarning !== null ? undefined : media[0];
  return {
    title: formatUserName(post.author),
    description: truncateForPreview(post.contentWarning ?? (text || shown?.description || t('media.count', { count: media.length }))),
    image: shown ? { ...toPreviewImage(context, shown), isLarge: true } : avatarPreview(context, post.author),
    url: postUrl(context, post),
    alternate: await findAlternate(context, post.author, post.id),
    kind: 'article',
    unlisted: visibilityOf(post) === 'UNLISTED',
    body: html`<h1>${isolatedName(post.author)}</h1>
      ${above}
      <div class="main-post">${chosen}</div>
      ${below}`,
  };
}

async function listShownReplies(context: Context, post: PostRow): Promise<PostRow[]> {
  const replies = await listDescendants(context, post, repliesMax);
  const lines = await Promise.all(replies.map(({ id }) => getLine(context, id)));
  return replies.filter((_, index) => !lines[index]?.hidden);
}
