import { definitionOf, type Command, type Decider } from '../../../actors/decider.ts';
import type { RateName } from '../../../config/rate-settings.ts';
import type { UserId } from '../../../events/ids.ts';
import { createCharge, ownCharge, type Charge } from './charges.ts';

/**
 * How a command counts against an account's hourly limits.
 *
 * - The name of a rate adds one to that rate's counter.
 * - `own-counter` is for commands that protect a user but can be repeated endlessly, such as muting. Other activity cannot use up their allowance.
 * - `unlimited` is for essential actions that have a limit of their own or that undo a limited action. It is also for staff
 *   commands, so that moderation keeps up with a flood of spam and nothing escapes the record.
 */
export type RateLimitPolicy<Limited> = RateName | 'own-counter' | 'unlimited' | ComputedCharges<Limited>;

interface ComputedCharges<Limited> {
  charges(command: Limited, user: UserId, namespace: string): Charge[];
  /** Returns the command to send if some optional charges were over the limit. */
  without?(command: Limited, dropped: readonly Charge[]): Limited;
}

declare module '../../../actors/decider.ts' {
  interface CommandDefinition<Handled extends { readonly type: string }, State, Reason extends string> {
    /** Defaults to `commands`. */
    readonly rateLimit?: RateLimitPolicy<Handled>;
  }
}

export function policyOf(command: Command, decider: Decider): RateLimitPolicy<Command> {
  return definitionOf(command, decider).rateLimit ?? 'commands';
}

export function computeCharges(policy: RateLimitPolicy<Command>, command: Command, user: UserId, namespace: string): Charge[] {
  if (typeof policy === 'object') return policy.charges(command, user, namespace);
  if (policy === 'unlimited') return [];
  if (policy === 'own-counter') return [ownCharge(command.type, user)];
  return [createCharge(policy, user)];
}

export function withoutDropped(policy: RateLimitPolicy<Command>, command: Command, dropped: readonly Charge[]): Command {
  return dropped.length > 0 && typeof policy === 'object' && policy.without ? policy.without(command, dropped) : command;
}
