import type { CurrentSettings } from '../../model/settings/current-settings.ts';
import { FollowedSetting } from '../../model/settings/site-setting.ts';
import { heart } from '../../../text/emoji.ts';

const defaults = [heart, '👍', '😂', '🎉', '😮', '😢'];

/** The emoji that a like can have, starting with the heart. */
export const reactionEmojis = new FollowedSetting<readonly string[], 'ReactionEmojisSet'>({
  stream: 'reaction-emojis',
  events: ['ReactionEmojisSet'],
  initial: defaults,
  untilLoaded: [heart],
  fromLast: ({ emojis }) => [heart, ...emojis],
});

/** Maps `likes.emoji` to what users see. An emoji that the site does not offer is shown as a heart, until the site offers it again. */
export function shownEmoji(settings: CurrentSettings, stored: string | null): string {
  return stored !== null && settings.current(reactionEmojis).includes(stored) ? stored : heart;
}
