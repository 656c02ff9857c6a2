import type { UserId } from '../../../events/ids.ts';
import { FollowedSetting } from '../../model/settings/site-setting.ts';
import { operatorsStream } from './events.ts';

/** The operators whose role is stored in the log. */
export const appointments = new FollowedSetting({
  stream: operatorsStream,
  events: ['OperatorsChanged'],
  initial: [] as readonly UserId[],
  untilLoaded: [],
  fromLast: ({ operatorIds }) => operatorIds,
});
