import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import type { StreamName } from '../../../events/ids.ts';
import type { CarryOver } from '../../model/declarations/undo-rule.ts';

export const rememberedSettingsStream = 'remembered-settings' as StreamName;

const keepLatest: CarryOver = {
  keeps: 'the remembered settings',
  carryOver: (undone) => [...new Map(undone.map((event) => [event['name'], event])).values()],
};

export const rememberedSettingsEvents = {
  /** A node was started with this value, which never contains a secret. `logId` and `location` identify the copy of the site. */
  SettingRemembered: defineEvent('SettingRemembered', {
    generation: 9,
    fields: { name: field.nonEmptyText, value: field.nonEmptyText, logId: field.nonEmptyText, location: field.nonEmptyText },
    affects: [],
    ifUndone: keepLatest,
    ifLost: 'precaution',
  }),
};
