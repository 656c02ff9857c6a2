import type { RemoteOrigin } from '../../network/model/values/remote.ts';
import type { UserRow } from '../../network/model/rows/user-row.ts';
import { html, type Html } from '../../platform/html.ts';
import type { PageContent } from './site-page.ts';

// Remote users have not agreed to be indexed under this site's name, so server-rendered pages only link to their content.

export function remotePage({ handle }: UserRow, remote: RemoteOrigin): PageContent {
  return {
    title: `@${handle}`,
    url: remote.url,
    unlisted: true,
    body: html`<h1><bdi>@${handle}</bdi></h1>
      ${renderOriginalLink(remote)}`,
  };
}

export function renderOriginalLink({ url }: RemoteOrigin): Html {
  return html`<p><a href="${url}" rel="nofollow ugc noreferrer" dir="ltr">${url}</a></p>`;
}
