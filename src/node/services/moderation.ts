import type { JobServices } from '../../network/model/jobs/job.ts';
import { AccountStatusWatchers } from '../../network/moderation/account-status/watchers.ts';
import { AnnouncementWatchers } from '../../network/moderation/announcements/watchers.ts';
import type { Wiring } from './wiring.ts';

export function createModeration({ ports }: Wiring): Pick<JobServices, 'announcementWatchers' | 'accountStatusWatchers'> {
  return {
    announcementWatchers: new AnnouncementWatchers(),
    accountStatusWatchers: new AccountStatusWatchers(ports.database),
  };
}
