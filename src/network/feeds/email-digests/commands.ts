import { accept, defineCommand } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';

/** The actor does not track the setting, so it records an event even if nothing changes. */
const chooseEmailDigests = defineCommand('ChooseEmailDigests', {
  format: 7,
  fields: { enabled: field.boolean, byOperator: field.flag },
  fingerprint: ['enabled'],
  conflictKey: () => 'email digests',
  decide: ({ enabled }) => accept({ type: 'EmailDigestsChosen', enabled }),
});

export const digestCommands = { initial: {}, rejections: [], commands: [chooseEmailDigests], handlers: {} } as const;
