import { accept, defineCommand, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { languageOfTag } from '../../../i18n/text.ts';
import { operatorOnly } from '../../model/values/operator-flag.ts';
import { isRevision } from './events.ts';

/** A wire limit in UTF-16 code units. It covers everything that the gateway accepts. */
const addressLengthMax = 1_024;

interface EmailState {
  emailRevision: number;
}

/** Records a change that is already in effect, so it also applies to a suspended account. An empty `address` is a removal. */
const recordEmailAddress = defineCommand('RecordEmailAddress', {
  rateLimit: 'unlimited',
  format: 7,
  fields: {
    revision: field.matching(isRevision),
    address: field.text.where((address) => address.length <= addressLengthMax),
    language: field.id(languageOfTag),
    trustedSince: field.integer.orNull(),
    byOperator: operatorOnly,
  },
  fingerprint: ['revision'],
  conflictKey: () => 'email',
  decide({ revision, address, language, trustedSince }, { emailRevision }: EmailState) {
    // Unlike a command id, the revision survives erasure and is never forgotten, so a stale row cannot revive an address.
    if (revision <= emailRevision) return accept();
    if (address === '') return accept({ type: 'EmailAddressRemoved', revision });
    return accept({ type: 'EmailAddressSet', revision, address, language, trustedSince });
  },
});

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
