import { accept, defineCommand } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';

/** The actor does not track the setting, so it records an event even if nothing changes. */
const chooseEmailDigests = defineCommand('ChooseEmailDigests', {
  format: 7,
  fields: { enabled: field.boolean, byOperator: field.flag, includesChannels: field.flag },
  fingerprint: ({ enabled, includesChannels }) => [enabled, ...(includesChannels ? [includesChannels] : [])],
  conflictKey: () => 'email digests',
  decide: ({ enabled, includesChannels }) => accept({ type: 'EmailDigestsChosen', enabled, ...(includesChannels && { includesChannels }) }),
});

export const digestCommands = { initial: {}, rejections: [], commands: [chooseEmailDigests], handlers: {} } as const;
