import { limits } from '../../../../config/limits.ts';
import type { CommandId, UserId } from '../../../../events/ids.ts';
import { beginFetch, cachePage, findCachedPage, type PagePreview } from '../../../content/link-previews/fetches.ts';
import { findPreviewLink, type Content } from '../../../content/link-previews/link.ts';
import { findWaitingPost } from '../../../content/link-previews/queue.ts';
import { areLinkPreviewsEnabled } from '../../../content/link-previews/setting.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';
import { isUri } from '../../protocol/document.ts';
import type { FederatingServices } from '../../server/services.ts';
import type { Task } from '../../delivery/tasks/task.ts';
import { describeFile } from '../../protocol/vocabulary/images.ts';

// The preview of a remote post stores only text. Its image is a remote image, which stays within the bounded cache and is downloaded only if
// someone looks at it.

interface PreviewInput {
  readonly userId: UserId;
  readonly postId: PostId;
  /** The log position and the time of the post or edit. */
  readonly place: string;
  readonly time: number;
}

/** A line that starts with "RE:" stands for a quote, which a preview must not show without its author's approval. */
export function findRemoteLink({ text, ...content }: Content, origin: string): URL | undefined {
  return findPreviewLink({ ...content, text: text.replaceAll(/^RE: \S+/gm, '') }, origin);
}

export const previewTask: Task<PreviewInput> = {
  name: 'link preview',
  async run(services, input) {
    const { database, clock, commands, federation, systemStreams } = services;
    const { userId, postId, time } = input;
    if (clock.now() - time > limits.previewQueuedMs || !(await areLinkPreviewsEnabled(systemStreams.log))) return;
    const post = await findWaitingPost(database, input);
    const url = post && findRemoteLink(post, federation.origin);
    if (!post || !url || federation.domains.ruleFor(url.host)?.severity === 'suspend') return;
    const cached = await findCachedPage(database, url, 'remote ');
    const page = cached === undefined ? await fetchPage(services, userId, url) : cached;
    if (page === null) return;
    // Access to an image depends on its post, so each post has another id for it.
    const image = page.image && describeFile({ name: page.image.description }, page.image.source!, postId);
    const { version, isRestricted } = post;
    const preview = { url: url.href, ...page, ...(image && { image }) };
    const options = { commandId: `preview-${postId}-${version}` as CommandId, clientChose: false };
    const { reply } = await commands.send(
      userId,
      { type: 'AttachLinkPreview', postId, version, followersOnly: isRestricted, preview },
      options,
    );
    if (reply.outcome !== 'accepted' && reply.outcome !== 'rejected') throw new FetchFailed('unavailable', 'the preview was not stored');
  },
};

/** A page that fails is not tried again, because the other servers that received the post may be what overloads it. */
async function fetchPage(services: FederatingServices, userId: UserId, url: URL): Promise<PagePreview | null> {
  const { database, linkPreviews, federation } = services;
  const fetchId = await beginFetch(database, { userId, host: url.host }, url, 'remote ');
  if (fetchId === undefined) return null;
  const fetched = await linkPreviews!.fetchForRemotePost(url, federation.origin, new AbortController().signal);
  let page: PagePreview | null = null;
  if (fetched.ok) {
    const { title, description, siteName, imageUrl, imageAlt } = fetched.metadata;
    const image = isUri(imageUrl?.href) && describeFile({ name: imageAlt }, imageUrl.href, url.href);
    const isReachable = imageUrl && federation.client.originOf(imageUrl.host) === imageUrl.origin;
    page = { title, description, siteName, ...(isReachable && image && { image }) };
  }
  await cachePage(database, fetchId, page);
  return page;
}
