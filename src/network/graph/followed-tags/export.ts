import type { ExportSource } from '../../model/export/exporter.ts';
import { findFollowedTags } from './queries.ts';

export async function privateData({ database, user }: ExportSource): Promise<object> {
  return { followedTags: (await findFollowedTags(database, user.id)).map(({ name }) => name) };
}
