import { WrongExpectedVersion } from '../../events/event-log.ts';
import { discardPushes } from '../../network/feeds/web-push/queue.ts';
import { discardMails } from '../../network/instance/mail/queue.ts';
import { outboundStream } from '../../network/instance/outbound/events.ts';
import { findOutboundBlock } from '../../network/instance/outbound/gate.ts';
import { defineJob, requireReadSide } from '../jobs/job.ts';

/** The webhook's checkpoint stays, because its receiver needs every event to remain consistent with the site. */
export const allowOutboundJob = defineJob('allow-outbound', {}, async (node) => {
  const { log, clock } = node;
  const { database } = requireReadSide(node);
  const block = await findOutboundBlock(log);
  if (block === undefined) return { wasBlocked: false, discardedEmails: 0 };

  // The backlog goes first, so that a crash cannot release it.
  const discardedEmails = await discardMails(database);
  await discardPushes(database, (await log.tail())?.position ?? block.position);
  await log.append(outboundStream, block, { time: clock.now(), events: [{ type: 'OutboundAllowed' }] }).catch((error: unknown) => {
    // Only a concurrent run of this job can have appended.
    if (!(error instanceof WrongExpectedVersion)) throw error;
  });
  return { wasBlocked: true, discardedEmails };
});
