import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { privacyChoices } from './events.ts';
import { hasChosen } from './table.ts';

export type PrivacySettings = Readonly<Record<(typeof privacyChoices)[number], boolean>>;

const chosen = `select ${privacyChoices.map((choice) => `${hasChosen('$1', choice)} as "${choice}"`).join(', ')}`;

export async function findPrivacySettings(db: Queryable, userId: UserId): Promise<PrivacySettings> {
  return (await db.query<PrivacySettings>({ name: 'privacy', text: chosen, values: [userId] }))[0]!;
}
