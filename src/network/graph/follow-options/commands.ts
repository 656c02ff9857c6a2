import { accept, defineCommand, reject } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import type { FollowState } from '../follows/commands.ts';
import { followOptionNames, type FollowOption, type FollowOptionChosen, type FollowOptions } from './events.ts';

/** The options that `input` sets to true or false. */
export function pickOptions({ notify, hideReposts }: Partial<Record<FollowOption, unknown>>): Partial<FollowOptions> {
  return { ...(typeof notify === 'boolean' && { notify }), ...(typeof hideReposts === 'boolean' && { hideReposts }) };
}

/**
 * An absent option stays unchanged. The options are not part of the actor state, so repeating a choice appends an event too, which changes
 * no row.
 */
const setFollowOptions = defineCommand('SetFollowOptions', {
  format: 7,
  fields: { followeeId: field.userId, notify: field.boolean.orAbsent(), hideReposts: field.boolean.orAbsent() },
  fingerprint: ({ followeeId, notify = null, hideReposts = null }) => [followeeId, notify, hideReposts],
  conflictKey: ({ followeeId }) => followeeId,
  decide({ followeeId, ...chosen }, { followees }: FollowState) {
    if (!followees?.has(followeeId)) return reject('follow-required');
    const events = followOptionNames.flatMap((option): FollowOptionChosen[] => {
      const on = chosen[option];
      return on === undefined ? [] : [{ type: 'FollowOptionChosen', followeeId, option, on }];
    });
    return accept(...events);
  },
});

export const followOptionCommands = { initial: {}, rejections: ['follow-required'], commands: [setFollowOptions], handlers: {} } as const;
