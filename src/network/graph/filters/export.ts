import type { ExportSource } from '../../model/export/exporter.ts';
import { listFilters, plainFilter } from './list-filters.ts';

export async function privateData({ database, user }: ExportSource): Promise<object> {
  const filters = await listFilters(database, user.id);
  const mutedWords = filters.filter(({ storedAs }) => storedAs === 'muted word');
  return {
    mutedWords: mutedWords.map(({ title }) => title),
    filters: filters.filter(({ storedAs }) => storedAs !== 'muted word').map(plainFilter),
    mutedWordsUntil: Object.fromEntries(
      mutedWords.flatMap(({ title, expiresAt }) => (expiresAt === null ? [] : [[title, new Date(expiresAt)]])),
    ),
  };
}
