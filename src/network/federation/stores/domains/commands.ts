import { accept, defineCommand, type EventHandlers } from '../../../../actors/decider.ts';
import { field } from '../../../../events/fields.ts';
import type { AccountState } from '../../../identity/accounts/commands.ts';
import type { ModerationState } from '../../../moderation/decisions/commands.ts';
import type { DomainMeasure } from './events.ts';
import { operatorOnly } from '../../../model/values/operator-flag.ts';

export interface HomeSuspensionState {
  /** The account's own server has suspended it. */
  isSuspendedAtHome: boolean;
}

interface DomainMeasureState {
  /** The measure that the account has only because of its domain's rule or its own server. Their end must not lift a moderator's decision. */
  domainMeasure: DomainMeasure;
}

type State = DomainMeasureState & HomeSuspensionState & AccountState & ModerationState;

/** `measure` is what the domain's rule requires. */
const applyDomainMeasure = defineCommand('ApplyDomainMeasure', {
  rateLimit: 'unlimited',
  format: 7,
  fields: { measure: field.oneOf<DomainMeasure>(['suspend', 'limit', 'none']), byOperator: operatorOnly },
  fingerprint: ['measure'],
  decide({ measure: byRule }, { domainMeasure, isSuspendedAtHome, isRemote, standing, moderated }: State) {
    const wanted = isSuspendedAtHome ? 'suspend' : byRule;
    if (!isRemote || wanted === domainMeasure) return accept();
    const isInForce = wanted === 'suspend' ? standing === 'suspended' : Boolean(moderated.limitedBy);
    const measure = isInForce ? 'none' : wanted;
    return measure === domainMeasure
      ? accept()
      : accept(...lifting[domainMeasure], { type: 'DomainMeasureApplied', measure }, ...imposing[measure]);
  },
});

const imposing = { suspend: [{ type: 'AccountSuspended' }], limit: [{ type: 'AccountLimited' }], none: [] } as const;
const lifting = { suspend: [{ type: 'AccountRestored' }], limit: [{ type: 'AccountUnlimited' }], none: [] } as const;

const handlers: EventHandlers<DomainMeasureState> = {
  DomainMeasureApplied: (state, { measure }) => void (state.domainMeasure = measure),
  AccountRestored(state) {
    if (state.domainMeasure === 'suspend') state.domainMeasure = 'none';
  },
  ModerationDecided(state, { measures }) {
    if (measures.some((measure) => measure.toLowerCase() === state.domainMeasure)) state.domainMeasure = 'none';
  },
};

export const domainCommands = {
  initial: { domainMeasure: 'none' } as DomainMeasureState,
  rejections: [],
  commands: [applyDomainMeasure],
  handlers,
} as const;
