import { FollowedSetting } from '../../model/settings/site-setting.ts';

/** Whether members can change their own handles. */
export const handleChangesAllowed = new FollowedSetting<boolean, 'HandleChangesSet'>({
  stream: 'handle-changes',
  events: ['HandleChangesSet'],
  initial: true,
  untilLoaded: false,
  fromLast: ({ allowed }) => allowed,
});
