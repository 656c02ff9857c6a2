import { FeedError } from '../../network/integration/event-feed/feed-error.ts';
import { seekCheckpoint } from '../../network/integration/webhooks/checkpoint.ts';
import { JobFailed } from '../jobs/job-failed.ts';
import { defineJob, requireReadSide, textArg } from '../jobs/job.ts';
import { systemStreamsOf } from '../jobs/system-streams.ts';

export const seekWebhookJob = defineJob('seek-webhook', { to: textArg }, async (node, { to }) => {
  const ports = { ...node, database: requireReadSide(node).database, systemStreams: systemStreamsOf(node) };
  try {
    return await seekCheckpoint(ports, to === 'start' ? undefined : to);
  } catch (cause) {
    if (!(cause instanceof FeedError)) throw cause;
    const advice = 'use "start", "now", or an event id from "starling events"';
    throw new JobFailed(cause.code, `${JSON.stringify(to)} is not a cursor of this event log, so nothing was changed: ${advice}`);
  }
});
