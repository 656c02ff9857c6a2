import { relatedUsers } from '../../graph/relationships/export-users.ts';
import type { ExportSource } from '../../model/export/exporter.ts';

/** The notifications themselves are derived from other features. */
export async function privateData(source: ExportSource): Promise<object> {
  const handles: string[] = [];
  for await (const users of relatedUsers(source, 'accepted_senders', 'user_id', 'sender_id'))
    handles.push(...users.map(({ handle }) => handle));
  return handles.length > 0 ? { acceptedNotificationSenders: handles } : {};
}
