import { allWithMeasurements } from '../../network/instance/media/measured.ts';
import { translatorOf } from '../../i18n/catalogue.ts';
import type { Language } from '../../i18n/text.ts';
import { attachmentsOf, displayTextOf, postUrl } from '../../network/content/posts/presentation.ts';
import { getQuote } from '../../network/content/quotes/service.ts';
import { imageUrl } from '../../network/instance/media/urls.ts';
import type { Context } from '../../network/model/context.ts';
import { html, type Html } from '../../platform/html.ts';
import { renderAvatar, renderImage, renderPlayer } from './images.ts';
import { isolatedName, linkMentions } from './text.ts';
import { writtenAt, type PostRow } from '../../network/model/rows/post-row.ts';
import { renderOriginalLink } from './remote.ts';
import type { UserRow } from '../../network/model/rows/user-row.ts';
import type { MaybePromise } from '../../platform/maybe-promise.ts';
import { listMentionedUsers } from '../../network/content/posts/service/read.ts';

/** Renders the posts concurrently, so that their reads are batched. */
export function renderArticles(context: Context, language: Language, posts: readonly PostRow[]): Promise<Html[]> {
  return Promise.all(posts.map((post) => renderArticle(context, language, post)));
}

/** The mentioned users, unless the text cannot name any. */
export const listNamedUsers = (context: Context, post: PostRow): MaybePromise<UserRow[]> =>
  /[@\uff20]/.test(post.text) ? listMentionedUsers(context, post) : [];

async function renderArticle(context: Context, language: Language, post: PostRow): Promise<Html> {
  if (post.remote) return html`<article>${renderOriginalLink(post.remote)}</article>`;
  const t = translatorOf(language);
  const { author, contentWarning, edited, entry } = post;
  const [mentioned, quote, repostedBy] = await Promise.all([
    listNamedUsers(context, post),
    getQuote(context, post),
    entry?.repostedBy && context.loaders.shownUser(entry.repostedBy),
  ]);
  const createdAt = new Date(writtenAt(post));
  const media = await allWithMeasurements(context, attachmentsOf(post));
  const words = [displayTextOf(post, t), ...(post.poll?.options ?? [])].join('\n○ ');
  const quoted = quote?.post && postUrl(context, quote.post);
  const text = [
    words && html`<p class="text" dir="auto">${linkMentions(words, mentioned, post.resolvedNames)}</p>`,
    quoted && html`<p>❝ <a href="${quoted}" dir="ltr">${quoted}</a></p>`,
  ];
  const images = media.map((each) =>
    each.playback
      ? renderPlayer(context, each)
      : html`<a href="${imageUrl(context, each, 'original')}">${renderImage(context, each, 'small', t('media.undescribed'))}</a>`,
  );
  const warning = contentWarning ?? (post.sensitive && media.length > 0 ? t('posts.sensitive') : null);
  // Links in the page are relative.
  const path = postUrl(context, post).split('/').slice(-2).join('/');
  return html`<article>
    ${repostedBy && html`<p>${t('posts.reposted', { names: `\u2068${repostedBy.name}\u2069`, count: 1 })}</p>`}
    <p>
      ${renderAvatar(context, author)} <a href="./@${author.handle}">${isolatedName(author)}</a> ·
      <a href="./${path}"><time datetime="${createdAt.toISOString()}">${formatTime(createdAt, language)}</time></a>
      ${edited?.at != null && html`· ${t('edits.edited')} ${formatTime(edited.at, language)}`}
    </p>
    ${contentWarning === null && text}
    ${
      warning === null
        ? images
        : html`<details>
            <summary dir="auto">${warning}</summary>
            ${contentWarning !== null && text} ${images}
          </details>`
    }
  </article>`;
}

/** Cached, because they are slow to create. */
const timeFormats: Partial<Record<Language, Intl.DateTimeFormat>> = {};

function formatTime(at: Date | number, language: Language): string {
  const format = (timeFormats[language] ??= new Intl.DateTimeFormat(language, {
    dateStyle: 'medium',
    timeStyle: 'short',
    timeZone: 'UTC',
  }));
  return `${format.format(at)} UTC`;
}
