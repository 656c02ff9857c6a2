import { translatorOf } from '../../i18n/catalogue.ts';
import type { Language } from '../../i18n/text.ts';
import { textParts } from '../../text/text-parts.ts';
import { html } from '../../platform/html.ts';
import type { Html } from '../../platform/html.ts';
import type { PageContent, PreviewImage } from './site-page.ts';

// What readers without JavaScript see. The gateway asks the API for it as anybody could who is signed out, so the same rules hold.

/** A page of the site that says something of its own. Null: it shows nothing that there is. */
export interface View {
  readonly query: string;
  show(data: never, language: Language): PageContent | null;
}

interface Picture {
  readonly url: string;
  readonly previewUrl: string;
  readonly width: number;
  readonly height: number;
  readonly description: string | null;
}

interface Named {
  readonly name: string;
  readonly handle: string;
}

interface Author extends Named {
  readonly avatar: Picture | null;
}

interface Post {
  readonly url: string;
  readonly text: string;
  readonly contentWarning: string | null;
  readonly sensitive: boolean;
  readonly media: readonly Picture[];
  readonly createdAt: string;
  readonly editedAt: string | null;
  readonly poll: { readonly options: readonly { readonly text: string }[] } | null;
  readonly quote: { readonly post: { readonly url: string } | null } | null;
  readonly visibility: string;
  readonly author: Author;
}

interface Profile extends Author {
  readonly bio: string;
  readonly header: Picture | null;
  readonly url: string;
  readonly postCount: number;
  readonly followerCount: number;
  readonly followingCount: number;
  readonly posts: {
    readonly edges: readonly { readonly node: Post; readonly repostedBy: Named | null }[];
    readonly pageInfo: { readonly hasNextPage: boolean; readonly endCursor: string };
  };
}

const picture = '{ url previewUrl width height description }';
const postFields = `url text contentWarning sensitive media ${picture} createdAt editedAt
  poll { options { text } } quote { post { url } } visibility author { name handle avatar ${picture} }`;

/** `/@HANDLE`, with `?after=CURSOR` for older posts. */
export const profileView: View = {
  query: `query ($handle: String!, $after: String) { user(handle: $handle) {
    name handle bio url avatar ${picture} header ${picture} postCount followerCount followingCount
    posts(first: 20, after: $after) { edges { node { ${postFields} } repostedBy { name handle } } pageInfo { hasNextPage endCursor } } } }`,
  show({ user }: { readonly user: Profile | null }, language) {
    if (user === null) return null;
    const t = translatorOf(language);
    const { posts, bio, url, header } = user;
    const counts = t('{posts} posts · {followers} followers · {following} following', {
      posts: user.postCount,
      followers: user.followerCount,
      following: user.followingCount,
    });
    const { hasNextPage, endCursor } = posts.pageInfo;
    return {
      title: nameOf(user),
      description: shortened(bio) || counts,
      url,
      kind: 'profile',
      image: portraitOf(user),
      body: html`${header && image(header, header.url, '')}
        <h1>${face(user)} ${isolated(user)}</h1>
        ${bio && html`<p class="text" dir="auto">${withHandlesWhole(bio)}</p>`}
        <p>${counts}</p>
        ${posts.edges.map(({ node, repostedBy }) => article(language, node, repostedBy))}
        ${hasNextPage && html`<p><a href="./@${user.handle}?after=${endCursor}">${t('Older posts')}</a></p>`}`,
    };
  },
};

/** `/@HANDLE/NUMBER`: the post, what it answers and what answers it. */
export const postView: View = {
  query: `query ($url: String!) { postByUrl(url: $url) { ${postFields} ancestors { ${postFields} } thread { ${postFields} line { hidden } } } }`,
  show(
    {
      postByUrl: post,
    }: {
      readonly postByUrl: (Post & { readonly ancestors: Post[]; readonly thread: (Post & { line: { hidden: boolean } })[] }) | null;
    },
    language,
  ) {
    if (post === null) return null;
    const t = translatorOf(language);
    // A preview has no warning to put a picture behind.
    const shown = post.sensitive || post.contentWarning !== null ? undefined : post.media[0];
    return {
      title: nameOf(post.author),
      description: shortened(
        post.contentWarning ?? (post.text || shown?.description || t('A picture|{count} pictures', { count: post.media.length })),
      ),
      image: shown ? { ...shown, isLarge: true } : portraitOf(post.author),
      url: post.url,
      kind: 'article',
      unlisted: post.visibility === 'UNLISTED',
      body: html`<h1>${isolated(post.author)}</h1>
        ${post.ancestors.map((each) => article(language, each))}
        <div class="chosen">${article(language, post)}</div>
        ${post.thread.filter(({ line }) => !line.hidden).map((each) => article(language, each))}`,
    };
  },
};

function article(language: Language, post: Post, repostedBy: Named | null = null): Html {
  const t = translatorOf(language);
  const { author, contentWarning, createdAt, media } = post;
  const words = [post.text, ...(post.poll?.options.map((option) => option.text) ?? [])].join('\n○ ');
  const quoted = post.quote?.post?.url;
  const text = [
    words && html`<p class="text" dir="auto">${withHandlesWhole(words)}</p>`,
    quoted && html`<p>❝ <a href="${quoted}" dir="ltr">${quoted}</a></p>`,
  ];
  const pictures = media.map(
    (each) => html`<a href="${each.url}">${image(each, each.previewUrl, t('A picture without a description'))}</a>`,
  );
  const warning = contentWarning ?? (post.sensitive && media.length > 0 ? t('Marked as sensitive') : null);
  // The last two parts: addresses in the page are relative.
  const path = post.url.split('/').slice(-2).join('/');
  return html`<article>
    ${repostedBy && html`<p>${t('{names} reposted::{count}', { names: `\u2068${repostedBy.name}\u2069`, count: 1 })}</p>`}
    <p>
      ${face(author)} <a href="./@${author.handle}">${isolated(author)}</a> ·
      <a href="./${path}"><time datetime="${createdAt}">${timeOf(createdAt, language)}</time></a>
      ${post.editedAt && html`· ${t('Edited')} ${timeOf(post.editedAt, language)}`}
    </p>
    ${contentWarning === null && text}
    ${
      warning === null
        ? pictures
        : html`<details>
            <summary dir="auto">${warning}</summary>
            ${contentWarning !== null && text} ${pictures}
          </details>`
    }
  </article>`;
}

function image({ width, height, description }: Picture, source: string, undescribed: string): Html {
  return html`<img src="${source}" width="${width}" height="${height}" alt="${description || undescribed}" />`;
}

const face = ({ avatar }: Author): Html | null =>
  avatar && html`<img class="face" src="${avatar.previewUrl}" width="32" height="32" alt="" />`;

function portraitOf(author: Author): PreviewImage | undefined {
  return author.avatar ? { ...author.avatar, description: author.avatar.description || nameOf(author) } : undefined;
}

const nameOf = ({ name, handle }: Named): string => (name === handle ? `@${handle}` : `${name} (@${handle})`);

/** A name may run the other way than the page and the handle. */
const isolated = ({ name, handle }: Named): Html =>
  name === handle ? html`<bdi>@${handle}</bdi>` : html`<bdi>${name}</bdi> <bdi>(@${handle})</bdi>`;

const withHandlesWhole = (text: string) =>
  textParts(text).map((part) => (part.type === 'mention' ? html`<bdi>${part.text}</bdi>` : part.text));

/** Kept, since they are slow to make. */
const timeFormats: Partial<Record<Language, Intl.DateTimeFormat>> = {};

function timeOf(at: string, language: Language): string {
  const format = (timeFormats[language] ??= new Intl.DateTimeFormat(language, {
    dateStyle: 'medium',
    timeStyle: 'short',
    timeZone: 'UTC',
  }));
  return `${format.format(new Date(at))} UTC`;
}

const previewMax = 200;

export function shortened(text: string): string {
  const plain = text.replaceAll(/\s+/g, ' ').trim();
  return plain.length <= previewMax ? plain : `${plain.slice(0, previewMax).replace(/\s?\S*$/, '')} …`;
}
