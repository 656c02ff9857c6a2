import { FeedError } from '../../network/integration/event-feed/feed-error.ts';
import { seekCheckpoint } from '../../network/integration/webhooks/checkpoint.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { defineOperation, requireReadSide, textArg } from '../runtime/operation.ts';
import { systemStreamsOf } from '../runtime/system-streams.ts';

export const seekWebhookOperation = defineOperation('seek-webhook', { to: textArg }, async (node, { to }) => {
  const ports = { ...node, database: requireReadSide(node).database, systemStreams: systemStreamsOf(node) };
  try {
    return await seekCheckpoint(ports, to === 'start' ? undefined : to);
  } catch (cause) {
    if (!(cause instanceof FeedError)) throw cause;
    const advice = 'use "start", "now", or an event id from "starling events"';
    throw new OperationFailed(cause.code, `${JSON.stringify(to)} is not a cursor of this event log, so nothing was changed: ${advice}`);
  }
});
