import { limits } from '../../../config/limits.ts';
import { positionParameter, type Position } from '../../../events/position.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { settlesWithin, type Clock } from '../../../platform/clock.ts';
import type { Destinations } from '../../../platform/http/guarded-client.ts';
import { createLogLimiter } from '../../../platform/log-limiter.ts';
import { createDeliveryQueue } from '../../instance/delivery/queue.ts';
import { startDeliveryWorker } from '../../instance/delivery/worker.ts';
import type { OutboundGate } from '../../instance/outbound/gate.ts';
import type { Context } from '../../model/context.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { attemptPreview, type AttemptPorts } from './attempt.ts';
import type { PageFetcher } from './page/fetcher.ts';
import { enqueue, hasJobs, previewQueue, type PreviewJob } from './queue.ts';
import { areLinkPreviewsEnabled } from './setting.ts';

// Only the use cases that publish and edit a local post queue a job. Nothing follows the log, so imports, replays, restores and direct messages
// cannot cause a request. The job is stored before the author gets a response, and any gateway can run it.

export interface LinkPreviews {
  /** Queues a job for the viewer's post if previews are on. Never rejects, because the post is already published. */
  request(context: Context, post: LinkedPost): Promise<void>;
  /** Fetches a page that a remote post links to, without its image. It cannot reach `--preview-origins`. */
  fetchForRemotePost: PageFetcher['fetch'];
  close(): Promise<void>;
}

interface LinkedPost {
  readonly postId: PostId;
  readonly link: URL;
  readonly position: Position;
}

interface Ports extends Omit<AttemptPorts, 'fetcher'> {
  readonly clock: Clock;
  readonly outbound: OutboundGate;
}

/** Posting must keep working while PostgreSQL is unavailable. */
const enqueueWaitMs = 1_000;

export function startLinkPreviews(ports: Ports, destinations: Destinations, remoteDestinations: Destinations): LinkPreviews {
  const { log, database, clock, logger } = ports;
  const logRateLimited = createLogLimiter(clock);
  let fetcher: PageFetcher | undefined;
  let remoteFetcher: PageFetcher | undefined;

  const worker = startDeliveryWorker<PreviewJob>(ports, {
    queue: createDeliveryQueue(database, previewQueue),
    concurrency: limits.previewHostsAtOnceMax,
    // The page, the image, and everything else.
    timeoutMs: 3 * limits.previewTimeoutMs,
    prepare: () => hasJobs(database),
    async attempt(job, signal) {
      const { createPageFetcher } = await import('./page/fetcher.ts');
      fetcher ??= createPageFetcher(clock, destinations);
      return attemptPreview({ ...ports, fetcher }, job, signal);
    },
  });

  async function addJob(context: Context, { postId, link, position }: LinkedPost): Promise<void> {
    if (!(await areLinkPreviewsEnabled(log))) return;
    const site = context.clientInfo.publicUrl;
    await enqueue(database, { userId: viewerOf(context), postId, place: positionParameter(position), host: link.host, site });
    worker.wake();
  }

  return {
    async request(context, post) {
      const adding = addJob(context, post).catch((error: unknown) =>
        logRateLimited(() => logger.warn({ error: String(error) }, 'could not queue a link preview')),
      );
      await settlesWithin(enqueueWaitMs, adding, clock);
    },
    async fetchForRemotePost(url, siteUrl, signal) {
      const { createPageFetcher } = await import('./page/fetcher.ts');
      remoteFetcher ??= createPageFetcher(clock, remoteDestinations, { skipsImages: true });
      return remoteFetcher.fetch(url, siteUrl, signal);
    },
    async close() {
      await worker.stop();
      fetcher?.close();
      remoteFetcher?.close();
    },
  };
}
