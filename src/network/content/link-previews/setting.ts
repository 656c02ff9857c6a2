import type { EventLog } from '../../../events/event-log.ts';
import { rethrowAsApiError } from '../../model/settings/append-failure.ts';
import type { Context } from '../../model/context.ts';
import { requireOperator } from '../../model/operators.ts';
import type { Result } from '../../model/result.ts';
import { linkPreviewsStream } from './events.ts';
import { SiteSetting } from '../../model/settings/site-setting.ts';

export const linkPreviewsSetting = new SiteSetting({
  stream: linkPreviewsStream,
  events: ['LinkPreviewsSet'],
  initial: false,
  fromLast: ({ enabled }) => enabled,
});

/** @throws {LogUnavailable} */
export async function areLinkPreviewsEnabled(log: EventLog): Promise<boolean> {
  return (await linkPreviewsSetting.read(log)).value;
}

/** @throws UNAUTHENTICATED, FORBIDDEN */
export async function setLinkPreviews(context: Context, enabled: boolean): Promise<Result> {
  requireOperator(context);
  await linkPreviewsSetting
    .change(context.services.systemStreams, (isOn) => (isOn === enabled ? [] : [{ type: 'LinkPreviewsSet', enabled }]))
    .catch(rethrowAsApiError);
  return { ok: true };
}
