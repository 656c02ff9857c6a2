import type { UserId } from '../../../../events/ids.ts';
import type { Position } from '../../../../events/position.ts';
import type { Translate } from '../../../../i18n/catalogue.ts';
import { findChannels } from '../../../content/channels/queries.ts';
import { findNotificationWarning } from '../../../graph/filters/queries.ts';
import type { PushMessage } from '../../../model/ports/push-notifier.ts';
import type { HighlightPorts } from '../../channel-activity/highlights.ts';
import { findThreadPath, notificationBody, type Reads } from '../message.ts';
import { findReplyToShow } from './other-threads.ts';

export async function buildOtherThreadsMessage(
  ports: Pick<Reads, 'numericIds'> & HighlightPorts,
  { recipient, position, series }: { readonly recipient: UserId; readonly position: Position; readonly series: string },
  t: Translate,
): Promise<PushMessage | undefined> {
  const reply = await findReplyToShow(ports, recipient, series, position);
  if (reply === undefined) return undefined;
  const { id } = reply.channel!;
  const channel = (await findChannels(ports.database, [id])).get(id)!;
  return {
    title: t('digest.channelReply', { name: reply.author.name, channel: channel.name }),
    body: notificationBody(reply, await findNotificationWarning(ports.database, recipient, reply), t),
    path: await findThreadPath(ports, recipient, reply),
    tag: id,
  };
}
