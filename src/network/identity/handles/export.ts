import type { ExportSource } from '../../model/export/exporter.ts';
import { listFormerHandles } from './queries.ts';

export async function privateData({ database, user }: ExportSource): Promise<object> {
  const formerHandles = (await listFormerHandles(database, user.id)).map(({ handle }) => handle);
  return formerHandles.length > 0 ? { formerHandles } : {};
}
