import { discardPushes } from '../../network/feeds/web-push/queue.ts';
import { discardMails } from '../../network/instance/mail/queue.ts';
import { outboundStream } from '../../network/instance/outbound/events.ts';
import { findOutboundBlock } from '../../network/instance/outbound/gate.ts';
import { appendSystemEvent } from '../../network/model/system-stream.ts';
import { defineJob, requireReadSide } from '../jobs/job.ts';

/** The webhook's checkpoint stays, because its receiver needs every event to remain consistent with the site. */
export const allowOutboundJob = defineJob('allow-outbound', {}, async (node) => {
  const { log, clock } = node;
  const { database, projections } = requireReadSide(node);
  const block = await findOutboundBlock(log);
  if (block === undefined) return { wasBlocked: false, discardedEmails: 0 };

  // The backlog goes first, so that a crash cannot release it.
  const discardedEmails = await discardMails(database);
  await discardPushes(database, (await log.tail())?.position ?? block.position);
  // A conflict can only come from a concurrent run of this job.
  await appendSystemEvent({ log, clock, database, projections }, outboundStream, block, { type: 'OutboundAllowed' });
  return { wasBlocked: true, discardedEmails };
});
