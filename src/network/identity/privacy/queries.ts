import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { privacyChoices } from './events.ts';
import { hasChosen } from './table.ts';

export type PrivacySettings = Readonly<Record<(typeof privacyChoices)[number], boolean>>;

const chosen = `select ${privacyChoices.map((choice) => `${hasChosen('$1', choice)} as "${choice}"`).join(', ')}`;

export async function findPrivacySettings(db: Queryable, userId: UserId): Promise<PrivacySettings> {
  return (await db.query<PrivacySettings>({ name: 'privacy', text: chosen, values: [userId] }))[0]!;
}

/** Returns those of the users who keep their accounts local. */
export async function findLocalOnly(db: Queryable, userIds: readonly UserId[]): Promise<Set<UserId>> {
  const text = `select asked.id from unnest($1::uuid[]) asked (id) where ${hasChosen('asked.id', 'localOnly')}`;
  return new Set((await db.query<{ id: UserId }>({ text, values: [userIds] })).map(({ id }) => id));
}
