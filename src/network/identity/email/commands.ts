import { accept, parseString, storableText, type CommandDefinition, type EventHandlers } from '../../../actors/decider.ts';
import { languageOfTag } from '../../../i18n/text.ts';
import type { OperatorFlag } from '../../model/operator-flag.ts';
import { isRevision, isTrustedSince, type ConfirmedAddress } from './events.ts';

/** A wire limit in UTF-16 code units. It covers everything that the gateway accepts. */
const addressLengthMax = 1_024;

interface EmailState {
  emailRevision: number;
}

/** Records a change that is already in effect, so it also applies to a suspended account. An empty `address` is a removal. */
type RecordEmailAddress = { readonly type: 'RecordEmailAddress'; readonly revision: number } & ConfirmedAddress & Required<OperatorFlag>;

const recordEmailAddress: CommandDefinition<RecordEmailAddress, EmailState, never> = {
  type: 'RecordEmailAddress',
  rateLimit: 'unlimited',
  format: 7,
  parse(body) {
    const { revision, trustedSince } = body;
    const address = parseString(body['address'], storableText);
    const language = parseString(body['language'], languageOfTag);
    if (address === undefined || address.length > addressLengthMax || !language) return undefined;
    if (!isRevision(revision) || !isTrustedSince(trustedSince)) return undefined;
    return { type: 'RecordEmailAddress', revision, address, language, trustedSince, byOperator: true };
  },
  fingerprintFields: ({ revision }) => [revision],
  conflictKey: () => 'email',
  decide({ revision, address, language, trustedSince }, { emailRevision }) {
    // Unlike a command id, the revision survives erasure and is never forgotten, so a stale row cannot revive an address.
    if (revision <= emailRevision) return accept();
    if (address === '') return accept({ type: 'EmailAddressRemoved', revision });
    return accept({ type: 'EmailAddressSet', revision, address, language, trustedSince });
  },
};

function advance(state: EmailState, { revision }: { readonly revision: number }): void {
  state.emailRevision = revision;
}

const initial: EmailState = { emailRevision: 0 };
const handlers: EventHandlers<EmailState> = { EmailAddressSet: advance, EmailAddressRemoved: advance };

export const emailCommands = {
  initial,
  rejections: [],
  commands: [recordEmailAddress],
  handlers,
} as const;
