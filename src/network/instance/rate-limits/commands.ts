import { accept, defineCommand, reject, type CommandDefinition } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { operatorOnly } from '../../model/values/operator-flag.ts';

// Only the actor knows whether a command is a retry or changes nothing. The gateway therefore flags a command that exceeds a limit with
// `overRate`, and the actor rejects it only if it would record something new.

type LimitedCommandDefinition = CommandDefinition<{ readonly type: string; readonly overRate?: true }, unknown, string>;

/** Always records an event, because the actor does not know whether an upgrade has exempted the account. */
const setExemption = defineCommand('SetRateLimitExemption', {
  rateLimit: 'unlimited',
  format: 7,
  fields: { exempt: field.boolean, byOperator: operatorOnly },
  fingerprint: ['exempt'],
  conflictKey: () => 'rate limits',
  decide: ({ exempt }) => accept({ type: 'RateLimitExemptionSet', exempt }),
});

export const rateCommands = { initial: {}, rejections: ['too-fast'], commands: [setExemption], handlers: {} } as const;

/** Makes the rate-limited commands of a concern respect `overRate`. */
export function enforceRateLimits<Concern extends { readonly commands: readonly LimitedCommandDefinition[] }>(concern: Concern): Concern {
  return {
    ...concern,
    commands: concern.commands.map((definition) => (definition.rateLimit === 'unlimited' ? definition : withRateLimit(definition))),
  };
}

function withRateLimit(definition: LimitedCommandDefinition): LimitedCommandDefinition {
  return {
    ...definition,
    parse(body) {
      const command = definition.parse(body);
      return command && body['overRate'] === true ? { ...command, overRate: true } : command;
    },
    decide(command, state) {
      const decision = definition.decide(command, state);
      return command.overRate && decision.accepted && decision.events.length > 0 ? reject('too-fast') : decision;
    },
  };
}
