import { discardPushes } from '../../network/feeds/web-push/queue.ts';
import { discardMails } from '../../network/instance/mail/queue.ts';
import { isOutboundBlocked, originalOfCopy, outboundBlock } from '../../network/instance/outbound/gate.ts';
import type { Original } from '../../network/instance/outbound/original.ts';
import { booleanArg, defineOperation, requireReadSide } from '../runtime/operation.ts';
import { systemStreamsOf } from '../runtime/system-streams.ts';
import { findTarget, removeMoveMarker } from '../move/marker.ts';

export interface Allowed {
  readonly wasBlocked: boolean;
  readonly discardedEmails: number;
}

/** With `unchecked`, nothing has changed. The command checks the original itself, because only the operator's settings can reach it. */
type Result = Allowed | { readonly unchecked: Original };

/** The webhook's checkpoint stays, because its receiver needs every event to remain consistent with the site. */
export const allowOutboundOperation = defineOperation('allow-outbound', { force: booleanArg }, async (node, { force }): Promise<Result> => {
  const { log } = node;
  const { value: unchecked } = await originalOfCopy.read(log);
  if (unchecked && !force) return { unchecked };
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
