import type { MailServer } from '../../../config/addresses/mail-server.ts';
import type { Position } from '../../../events/position.ts';
import { translatorOf } from '../../../i18n/catalogue.ts';
import type { AboutSite } from '../../instance/about/about.ts';
import { createDeliveryQueue, type AttemptResult, type Lease } from '../../instance/delivery/queue.ts';
import { startDeliveryWorker, type DeliveryWorker } from '../../instance/delivery/worker.ts';
import { compose, readMailSite } from '../../instance/mail/compose.ts';
import { defineMailQueue, type QueuedMail } from '../../instance/mail/queue.ts';
import { createMailAttempt, type SenderPorts } from '../../instance/mail/sender.ts';
import type { ReadMarkers } from '../notifications/read-markers.ts';
import { findMissedChannelPosts, recordEmailed } from './channel-posts.ts';
import { findMissedChannelNotifications, findMissedConversations, findMissedPosts, type Digest } from './missed.ts';
import { findSubscriber, hasDueDigests } from './queries.ts';
import { digestMail } from './template.ts';
import { unsubscribeTokenOf } from './unsubscribe-token.ts';
import type { JobServices } from '../../model/jobs/job.ts';

// A queued digest is only a user and a range of the log. Every attempt reads the content and the address again, so whatever was read,
// deleted or blocked in the meantime is left out. Digests have their own queue, so they never delay a password reset.

const readModelWaitMs = 1_000;

interface Ports extends SenderPorts, Pick<JobServices, 'log' | 'caughtUp' | 'numericIds' | 'mutedWords'> {
  readonly about: Pick<AboutSite, 'read' | 'appearance'>;
  readonly readMarkers: ReadMarkers;
}

export function startDigestSender(ports: Ports, server: MailServer, publicUrl: string): DeliveryWorker {
  const { database, log, caughtUp, logger } = ports;
  const send = createMailAttempt(ports, server, publicUrl);
  const queue = createDeliveryQueue<Digest>(database, {
    ...defineMailQueue(server),
    name: 'digest',
    table: 'starling.digests',
    columns: 'user_id as "userId", first_place::float8 as "firstPlace", last_place::float8 as "lastPlace", since::float8',
  });

  async function attempt(digest: Digest & Lease, signal: AbortSignal): Promise<AttemptResult> {
    const tail = await log.tail();
    if (!tail) return { type: 'discard' };
    if (!(await caughtUp.waitFor(['network'], tail.position, readModelWaitMs))) return { type: 'retry' };
    const mail = await render(ports, digest, tail.position, publicUrl);
    if (mail === undefined) return { type: 'discard' };
    // A slow database is not the mail server's fault.
    if (signal.aborted) return { type: 'retry' };
    const result = await send({ ...digest, ...mail }, signal);
    // Throwing here would send the email a second time.
    if (result.type === 'done')
      await recordEmailed(database, digest.userId, tail.position).catch((error: unknown) =>
        logger.warn({ err: error }, 'could not record an email digest, so the next one may repeat some posts'),
      );
    return result;
  }

  const prepare = (): Promise<boolean> => hasDueDigests(database);
  return startDeliveryWorker(ports, { queue, concurrency: 1, timeoutMs: server.timeoutMs, prepare, attempt });
}

/** Returns undefined if there is nothing left to send, or nobody to send it to. */
async function render(
  ports: Ports,
  digest: Digest,
  upTo: Position,
  publicUrl: string,
): Promise<Pick<QueuedMail, 'address' | 'message'> | undefined> {
  const { database, log, readMarkers, numericIds, mutedWords, addressBook, about } = ports;
  if (!(await findSubscriber(database, digest.userId))?.isActive) return undefined;
  const [recipient] = await addressBook.findRecipients([digest.userId]);
  if (recipient === undefined) return undefined;
  const { address, handle, language } = recipient;
  const reads = { database, readMarkers, numericIds, mutedWords, logId: log.id };
  const t = translatorOf(language);
  const [posts, conversations] = await Promise.all([findMissedPosts(reads, digest, t), findMissedConversations(reads, digest, t)]);
  const channelPosts = await findMissedChannelPosts(reads, digest, upTo, posts, t);
  const items = { posts, conversations, channelPosts, channelNotifications: await findMissedChannelNotifications(reads, digest, t) };
  if (Object.values(items).every(({ length }) => length === 0)) return undefined;
  const unsubscribePath = `unsubscribe?language=${language}&token=${unsubscribeTokenOf(digest.userId, log.namespace)}`;
  const site = await readMailSite(about, publicUrl);
  return { address, message: compose(digestMail({ handle, ...items, unsubscribePath }), language, site).message };
}
