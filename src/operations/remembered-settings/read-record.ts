import { LogCorrupt, type EventLog } from '../../events/event-log.ts';
import { rememberedSettings } from '../../network/instance/remembered-settings/setting.ts';
import type { Start } from './plan.ts';

/** Returns undefined if the record is damaged. The caller must still go on, so that it can report or repair the damage. */
export async function readRecord(log: EventLog): Promise<Start['recorded'] | undefined> {
  try {
    return (await rememberedSettings.read(log)).value;
  } catch (error) {
    if (error instanceof LogCorrupt) return undefined;
    throw error;
  }
}
