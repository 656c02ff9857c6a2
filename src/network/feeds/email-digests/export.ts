import type { ExportSource } from '../../model/export/exporter.ts';
import { findSubscriber } from './queries.ts';

export async function privateData({ database, user }: ExportSource): Promise<object> {
  return (await findSubscriber(database, user.id)) ? { emailDigests: true } : {};
}
