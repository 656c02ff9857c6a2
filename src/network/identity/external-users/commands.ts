import { accept, defineCommand, reject, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { parseExternalId } from './external-id.ts';

interface ExternalUserState {
  hasExternalId: boolean;
}

const rejections = ['already-linked'] as const;

/** For an existing account. A new account gets its external id from `RegisterUser`. */
const linkExternalId = defineCommand('LinkExternalId', {
  rateLimit: 'unlimited',
  format: 7,
  fields: { externalId: field.id(parseExternalId) },
  fingerprint: [],
  decide: ({ externalId }, { hasExternalId }: ExternalUserState) =>
    hasExternalId ? reject('already-linked') : accept({ type: 'ExternalIdLinked', externalId }),
});

const initial: ExternalUserState = { hasExternalId: false };

const handlers: EventHandlers<ExternalUserState> = {
  ExternalIdLinked(state) {
    state.hasExternalId = true;
  },
};

export const externalUserCommands = { initial, rejections, commands: [linkExternalId], handlers } as const;
