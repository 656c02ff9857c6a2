import { discardPushes } from '../../network/feeds/web-push/queue.ts';
import { discardMails } from '../../network/instance/mail/queue.ts';
import { isOutboundBlocked, outboundBlock } from '../../network/instance/outbound/gate.ts';
import { defineOperation, requireReadSide } from '../runtime/operation.ts';
import { systemStreamsOf } from '../runtime/system-streams.ts';
import { findTarget, removeMoveMarker } from '../move/marker.ts';

/** The webhook's checkpoint stays, because its receiver needs every event to remain consistent with the site. */
export const allowOutboundOperation = defineOperation('allow-outbound', {}, async (node) => {
  const { log } = node;
  const { database } = requireReadSide(node);
  const location = node.embeddedLog ? { directory: node.directory.path } : { space: node.space };
  const hasMoved = (await findTarget(location, database)) !== undefined;
  if (!hasMoved && !(await isOutboundBlocked(log))) return { wasBlocked: false, discardedEmails: 0 };

  // The backlog goes first, so that a crash cannot release it.
  const discardedEmails = await discardMails(database);
  await discardPushes(database, (await log.tail())!.position);
  await removeMoveMarker(location, database);
  await outboundBlock.change(systemStreamsOf(node), (isBlocked) => (isBlocked ? [{ type: 'OutboundAllowed' }] : []));
  return { wasBlocked: true, discardedEmails };
});
