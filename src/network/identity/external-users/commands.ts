import { accept, parseString, reject, type CommandDefinition, type EventHandlers } from '../../../actors/decider.ts';
import { parseExternalId } from './external-id.ts';

interface ExternalUserState {
  hasExternalId: boolean;
}

/** For an existing account. A new account gets its external id from `RegisterUser`. */
type LinkExternalId = { readonly type: 'LinkExternalId'; readonly externalId: string };

const rejections = ['already-linked'] as const;

const linkExternalId: CommandDefinition<LinkExternalId, ExternalUserState, (typeof rejections)[number]> = {
  type: 'LinkExternalId',
  rateLimit: 'unlimited',
  format: 7,
  parse(body) {
    const externalId = parseString(body['externalId'], parseExternalId);
    return externalId === undefined ? undefined : { type: 'LinkExternalId', externalId };
  },
  fingerprintFields: () => [],
  conflictKey: () => undefined,
  decide: ({ externalId }, { hasExternalId }) =>
    hasExternalId ? reject('already-linked') : accept({ type: 'ExternalIdLinked', externalId }),
};

const initial: ExternalUserState = { hasExternalId: false };

const handlers: EventHandlers<ExternalUserState> = {
  ExternalIdLinked(state) {
    state.hasExternalId = true;
  },
};

export const externalUserCommands = { initial, rejections, commands: [linkExternalId], handlers } as const;
