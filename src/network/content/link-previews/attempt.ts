import { limits } from '../../../config/limits.ts';
import type { EventLog } from '../../../events/event-log.ts';
import type { CommandId } from '../../../events/ids.ts';
import { unpackPosition } from '../../../events/position.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import type { AttemptResult, Lease } from '../../instance/delivery/queue.ts';
import type { Images } from '../../instance/media/images.ts';
import type { LinkPreview } from '../../model/values/link-preview.ts';
import { beginFetch, cachePage, findCachedPage, type PagePreview } from './fetches.ts';
import { copyImage, storeImage } from './images.ts';
import { findPreviewLink } from './link.ts';
import type { PageFetcher } from './page/fetcher.ts';
import { findWaitingPost, type PreviewJob, type WaitingPost } from './queue.ts';
import { areLinkPreviewsEnabled } from './setting.ts';

export interface AttemptPorts extends Pick<GatewayServices, 'database' | 'caughtUp' | 'commands' | 'logger'> {
  readonly log: EventLog;
  readonly images: Images;
  readonly fetcher: PageFetcher;
}

type Job = PreviewJob & Lease;

const readModelWaitMs = 5_000;

/** Gives the job's post a preview, from the cache or from the linked site. */
export async function attemptPreview(ports: AttemptPorts, job: Job, signal: AbortSignal): Promise<AttemptResult> {
  const { log, database, caughtUp } = ports;
  if (!(await areLinkPreviewsEnabled(log))) return { type: 'discard' };
  if (!(await caughtUp.waitFor(['network'], unpackPosition(log.id, job.place), readModelWaitMs, true))) return { type: 'retry' };
  const post = await findWaitingPost(database, job);
  const url = post && findPreviewLink(post, job.site);
  if (!post || !url) return { type: 'discard' };
  const page = (await loadCached(ports, job, url)) ?? (await loadFresh(ports, job, url, signal));
  if ('type' in page) return page;
  return attach(ports, job, post, { url: url.href, ...page });
}

async function loadCached({ database, images }: AttemptPorts, job: Job, url: URL): Promise<PagePreview | AttemptResult | undefined> {
  const page = await findCachedPage(database, url);
  if (page === null) return { type: 'discard' };
  if (page?.image === undefined) return page;
  const { image: cached, ...texts } = page;
  const image = await copyImage(images, job.userId, cached);
  return image === null ? texts : image && { ...texts, image };
}

async function loadFresh(ports: AttemptPorts, job: Job, url: URL, signal: AbortSignal): Promise<PagePreview | AttemptResult> {
  const { database, images, fetcher, logger } = ports;
  const fetchId = await beginFetch(database, job, url);
  if (fetchId === undefined) return { type: 'retry' };
  const fetched = await fetcher.fetch(url, job.site, signal);
  // An interrupted download must not be cached as a page without a title or an image.
  if (signal.aborted) return { type: 'retry' };
  if (!fetched.ok) {
    // Only this job waits. Pausing the host would let one link that redirects to a throttling page hold up all links of a shortener.
    const { isTemporary, retryAfterMs = 0 } = fetched;
    if (isTemporary && job.attempts < limits.previewAttemptsMax && retryAfterMs < limits.previewQueuedMs)
      return { type: 'retry', retryAfterMs };
    // The URL is part of a post, which may be private.
    logger.info({ postId: job.postId, reason: fetched.reason }, 'could not create a link preview');
    await cachePage(database, fetchId, null);
    return { type: 'discard' };
  }
  const { title, description, siteName, imageAlt } = fetched.metadata;
  const image = fetched.imageFile && (await storeImage(images, job.userId, fetched.imageFile, imageAlt));
  const page = { title, description, siteName, ...(image && { image }) };
  // One user's full quota must not cost others the image.
  if (image !== null) await cachePage(database, fetchId, page);
  return page;
}

/** The actor rejects the preview if the post was edited or deleted during the fetch, or its author was suspended. */
async function attach(
  { commands, images }: AttemptPorts,
  { userId, postId, attempts }: Job,
  post: WaitingPost,
  preview: LinkPreview,
): Promise<AttemptResult> {
  const { version, isRestricted } = post;
  if (preview.image) await images.uploads.claim(userId, preview.image.id);
  const options = { commandId: `preview-${postId}-${version}` as CommandId, clientChose: false };
  const { reply } = await commands.send(
    userId,
    { type: 'AttachLinkPreview', postId, version, followersOnly: isRestricted, preview },
    options,
  );
  if (reply.outcome === 'rejected' && preview.image) await images.uploads.discard(preview.image.id);
  const isDecided = reply.outcome === 'accepted' || reply.outcome === 'rejected';
  // Attempts are limited, because each one stores another image.
  return { type: isDecided || attempts >= limits.previewAttemptsMax ? 'done' : 'retry' };
}
