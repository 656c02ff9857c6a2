import type { EventOf } from '../../../events/event-types.ts';
import { SiteSetting } from '../../model/settings/site-setting.ts';
import { rememberedSettingsStream, type rememberedSettingsEvents } from './events.ts';

export type RememberedSetting = EventOf<typeof rememberedSettingsEvents, 'SettingRemembered'>;

/** The last event of each setting, by name. */
export const rememberedSettings = new SiteSetting({
  stream: rememberedSettingsStream,
  events: ['SettingRemembered'],
  initial: new Map() as ReadonlyMap<string, RememberedSetting>,
  evolve: (known, events) => new Map([...known, ...events.map((event) => [event.name, event] as const)]),
});
