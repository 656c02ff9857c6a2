import { accept, parseString, reject, type CommandDefinition } from '../../../actors/decider.ts';
import { parseUserId, type UserId } from '../../../events/ids.ts';
import type { FollowState } from '../follows/commands.ts';
import { followOptionNames, type FollowOption, type FollowOptionChosen, type FollowOptions } from './events.ts';

/** An absent option stays unchanged. */
type SetFollowOptions = { readonly type: 'SetFollowOptions'; readonly followeeId: UserId } & Partial<FollowOptions>;

/** The options that `input` sets to true or false. */
export function pickOptions({ notify, hideReposts }: Partial<Record<FollowOption, unknown>>): Partial<FollowOptions> {
  return { ...(typeof notify === 'boolean' && { notify }), ...(typeof hideReposts === 'boolean' && { hideReposts }) };
}

// The options are not part of the actor state. Repeating a choice therefore appends an event too, which changes no row.
const setFollowOptions: CommandDefinition<SetFollowOptions, FollowState, 'follow-required'> = {
  type: 'SetFollowOptions',
  format: 7,
  parse(body) {
    const followeeId = parseString(body['followeeId'], parseUserId);
    return followeeId && { type: 'SetFollowOptions', followeeId, ...pickOptions(body) };
  },
  fingerprintFields: ({ followeeId, notify = null, hideReposts = null }) => [followeeId, notify, hideReposts],
  conflictKey: ({ followeeId }) => followeeId,
  decide({ followeeId, ...chosen }, { followees }) {
    if (!followees?.has(followeeId)) return reject('follow-required');
    const events = followOptionNames.flatMap((option): FollowOptionChosen[] => {
      const on = chosen[option];
      return on === undefined ? [] : [{ type: 'FollowOptionChosen', followeeId, option, on }];
    });
    return accept(...events);
  },
};

export const followOptionCommands = { initial: {}, rejections: ['follow-required'], commands: [setFollowOptions], handlers: {} } as const;
