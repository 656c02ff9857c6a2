import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { findBlockedDomains } from './queries.ts';

export async function* files({ database, user }: ExportSource): AsyncGenerator<ExportedFile> {
  const domains = await findBlockedDomains(database, user.id);
  if (domains.length > 0) yield { name: 'blocked_domains.csv', content: `${domains.join('\n')}\n` };
}
