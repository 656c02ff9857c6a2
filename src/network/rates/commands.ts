import { reject } from '../../actors/decider.ts';
import type { CommandEntry } from '../../actors/decider.ts';

// Only its actor knows whether a command is a repeated one, or changes nothing. So the gateway does not refuse what is over a rate: it marks it, and the
// actor refuses it if it would record something new.

export const ratedTypes: ReadonlySet<string> = new Set(['CreatePost', 'EditPost', 'Repost', 'FollowUser', 'SendMessage']);

type Entry = CommandEntry<{ readonly type: string; readonly overRate?: true }, unknown, string>;

export const rates = { initial: {}, rejections: ['too-fast'], commands: [], changes: {} } as const;

/** The same concern, whose commands heed the mark. */
export function heedingRates<Concern extends { readonly commands: readonly Entry[] }>(concern: Concern): Concern {
  return { ...concern, commands: concern.commands.map((entry) => (ratedTypes.has(entry.type) ? heeding(entry) : entry)) };
}

function heeding(entry: Entry): Entry {
  return {
    ...entry,
    newerFormat: (command) => (command.overRate ? 6 : entry.newerFormat?.(command)),
    parse(body) {
      const command = entry.parse(body);
      return command && body['overRate'] === true ? { ...command, overRate: true } : command;
    },
    decide(command, state) {
      const decision = entry.decide(command, state);
      return command.overRate && decision.accepted && decision.events.length > 0 ? reject('too-fast') : decision;
    },
  };
}
