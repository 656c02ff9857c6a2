import type { EventLog } from '../../../events/event-log.ts';
import { rethrowAsApiError } from '../../model/append-failure.ts';
import type { Context } from '../../model/context.ts';
import { requireOperator } from '../../model/operators.ts';
import type { Result } from '../../model/result.ts';
import { appendSystemEvent, readLastEvent } from '../../model/system-stream.ts';
import { linkPreviewsStream } from './events.ts';

/** @throws {LogUnavailable} */
export async function areLinkPreviewsEnabled(log: EventLog): Promise<boolean> {
  return (await readLastEvent(log, linkPreviewsStream, 'LinkPreviewsSet')).event?.enabled ?? false;
}

/** @throws UNAUTHENTICATED, FORBIDDEN */
export async function setLinkPreviews(context: Context, enabled: boolean): Promise<Result> {
  requireOperator(context);
  const { systemStreams } = context.services;
  // Another round is needed only if someone else has just changed the setting.
  for (;;) {
    const { head, event } = await readLastEvent(systemStreams.log, linkPreviewsStream, 'LinkPreviewsSet').catch(rethrowAsApiError);
    if (enabled === (event?.enabled ?? false)) return { ok: true };
    const appending = appendSystemEvent(systemStreams, linkPreviewsStream, head, { type: 'LinkPreviewsSet', enabled });
    if (await appending.catch(rethrowAsApiError)) return { ok: true };
  }
}
