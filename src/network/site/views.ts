import { html } from './html.ts';
import type { Html } from './html.ts';
import type { PageContent } from './site-page.ts';

// What readers without JavaScript see. The gateway asks the API for it as anybody could who is signed out, so the same rules hold.

/** A page of the site that says something of its own. Null: it shows nothing that there is. */
export interface View {
  readonly query: string;
  show(data: never): PageContent | null;
}

interface Author {
  readonly name: string;
  readonly handle: string;
}

interface Post {
  readonly url: string;
  readonly text: string;
  readonly contentWarning: string | null;
  readonly createdAt: string;
  readonly visibility: string;
  readonly author: Author;
}

interface Profile extends Author {
  readonly bio: string;
  readonly url: string;
  readonly postCount: number;
  readonly followerCount: number;
  readonly followingCount: number;
  readonly posts: {
    readonly edges: readonly { readonly node: Post; readonly repostedBy: Author | null }[];
    readonly pageInfo: { readonly hasNextPage: boolean; readonly endCursor: string };
  };
}

const postFields = 'url text contentWarning createdAt visibility author { name handle }';

/** `/@HANDLE`, with `?after=CURSOR` for older posts. */
export const profileView: View = {
  query: `query ($handle: String!, $after: String) { user(handle: $handle) {
    name handle bio url postCount followerCount followingCount
    posts(first: 20, after: $after) { edges { node { ${postFields} } repostedBy { name handle } } pageInfo { hasNextPage endCursor } } } }`,
  show({ user }: { readonly user: Profile | null }) {
    if (user === null) return null;
    const { posts, bio, url } = user;
    const counts = `${user.postCount} posts · ${user.followerCount} followers · ${user.followingCount} following`;
    const { hasNextPage, endCursor } = posts.pageInfo;
    return {
      title: nameOf(user),
      description: shortened(bio) || counts,
      url,
      kind: 'profile',
      body: html`<h1>${nameOf(user)}</h1>
        ${bio && html`<p class="text" dir="auto">${bio}</p>`}
        <p>${counts}</p>
        ${posts.edges.map(({ node, repostedBy }) => article(node, repostedBy))}
        ${hasNextPage && html`<p><a href="./@${user.handle}?after=${endCursor}">Older posts</a></p>`}`,
    };
  },
};

/** `/@HANDLE/NUMBER`: the post, what it answers and what answers it. */
export const postView: View = {
  query: `query ($url: String!) { postByUrl(url: $url) { ${postFields} ancestors { ${postFields} } thread { ${postFields} } } }`,
  show({ postByUrl: post }: { readonly postByUrl: (Post & { readonly ancestors: Post[]; readonly thread: Post[] }) | null }) {
    if (post === null) return null;
    return {
      title: nameOf(post.author),
      description: shortened(post.contentWarning ?? post.text),
      url: post.url,
      kind: 'article',
      unlisted: post.visibility === 'UNLISTED',
      body: html`<h1>${nameOf(post.author)}</h1>
        ${post.ancestors.map((each) => article(each))}
        <div class="chosen">${article(post)}</div>
        ${post.thread.map((each) => article(each))}`,
    };
  },
};

function article(post: Post, repostedBy: Author | null = null): Html {
  const { author, contentWarning, createdAt } = post;
  const text = html`<p class="text" dir="auto">${post.text}</p>`;
  // The last two parts: addresses in the page are relative.
  const path = post.url.split('/').slice(-2).join('/');
  return html`<article>
    ${repostedBy && html`<p>${nameOf(repostedBy)} reposted</p>`}
    <p>
      <a href="./@${author.handle}">${nameOf(author)}</a> ·
      <a href="./${path}"><time datetime="${createdAt}">${timeOf(createdAt)}</time></a>
    </p>
    ${
      contentWarning === null
        ? text
        : html`<details>
            <summary dir="auto">${contentWarning}</summary>
            ${text}
          </details>`
    }
  </article>`;
}

const nameOf = ({ name, handle }: Author): string => (name === handle ? `@${handle}` : `${name} (@${handle})`);
const timeOf = (createdAt: string): string => `${createdAt.slice(0, 16).replace('T', ' ')} UTC`;

const previewMax = 200;

function shortened(text: string): string {
  const plain = text.replaceAll(/\s+/g, ' ').trim();
  return plain.length <= previewMax ? plain : `${plain.slice(0, previewMax).replace(/\s?\S*$/, '')} …`;
}
