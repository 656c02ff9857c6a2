import type { ExportSource } from '../../model/export/exporter.ts';
import { privacyChoices } from './events.ts';
import { findPrivacySettings } from './queries.ts';

/** Lists the settings that are on. */
export async function privateData({ database, user }: ExportSource): Promise<object> {
  const settings = await findPrivacySettings(database, user.id);
  const privacySettings = privacyChoices.filter((choice) => settings[choice]);
  return privacySettings.length > 0 ? { privacySettings } : {};
}
