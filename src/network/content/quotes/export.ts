import type { ExportSource } from '../../model/export/exporter.ts';
import { findDefaultQuotePolicy } from './queries.ts';

/** Quotes, and the policies of single posts, are exported with their posts. */
export async function privateData({ database, user }: ExportSource): Promise<object> {
  const defaultQuotePolicy = await findDefaultQuotePolicy(database, user.id);
  return defaultQuotePolicy === 'everybody' ? {} : { defaultQuotePolicy };
}
