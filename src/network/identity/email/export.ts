import type { ExportSource } from '../../model/export/exporter.ts';
import { findAddress } from './queries.ts';

export async function privateData({ database, user }: ExportSource): Promise<object> {
  return { email: (await findAddress(database, user.id))?.address ?? null };
}
