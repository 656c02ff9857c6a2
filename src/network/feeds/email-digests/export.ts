import type { ExportSource } from '../../model/export/exporter.ts';
import { findSubscriber } from './queries.ts';

export async function privateData({ database, user }: ExportSource): Promise<object> {
  const subscriber = await findSubscriber(database, user.id);
  return subscriber ? { emailDigests: true, ...(subscriber.includesChannels && { emailDigestsIncludeChannels: true }) } : {};
}
