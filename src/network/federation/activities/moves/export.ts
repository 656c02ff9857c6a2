import type { ExportSource } from '../../../model/export/exporter.ts';
import { findActorById } from '../../stores/actors/queries.ts';
import { findAliases } from './queries.ts';

export async function privateData({ database, user }: ExportSource): Promise<object> {
  const aliases = await findAliases(database, user.id);
  const target = user.movedTo && (await findActorById(database, user.movedTo));
  return { ...(aliases.length > 0 && { aliases }), ...(target && { movedTo: target.uri }) };
}
