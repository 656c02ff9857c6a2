import { afterAll, beforeAll, describe } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { startWholeSystem } from '../support/whole-system.ts';
import { openWindows } from '../support/windows.ts';
import { postStates } from './features/post-states.ts';
import { channelActivity } from './features/channel-activity.ts';
import { channelCases } from './features/channel-cases.ts';
import { channelPage } from './features/channel-page.ts';
import { channels } from './features/channels.ts';
import { channelSearch } from './features/channel-search.ts';
import { manyImages } from './features/many-images.ts';
import { timelineReplies } from './features/timeline-replies.ts';
import { edits } from './features/edits.ts';
import { filters } from './features/filters.ts';
import { followOptionsAndQuotes } from './features/follow-options-quotes.ts';
import { groups } from './features/groups.ts';
import { lists } from './features/lists.ts';
import { messages } from './features/direct-messages.ts';
import { moderation } from './features/moderation.ts';
import { mutes } from './features/mutes.ts';
import { privateAccounts } from './features/follow-requests.ts';
import { scheduledPosts } from './features/scheduled-posts.ts';
import { privateNotes } from './features/private-notes.ts';
import { threadActivity } from './features/thread-activity.ts';
import { threads } from './features/threads.ts';
import { composing } from './features/posts.ts';
import { reactions } from './features/reactions.ts';
import { reading } from './features/reading.ts';
import { replyOrder } from './features/reply-order.ts';
import { removals } from './features/removals.ts';
import { unsavedChanges } from './features/unsaved-changes.ts';
import type { Stage } from './features/stage.ts';
import { applySetupDefaults, makePublic } from '../support/setup-defaults.ts';
import { channelManagers } from './features/channel-managers.ts';
import { forms } from './features/forms.ts';
import { notifications } from './features/notifications.ts';

const suites = {
  // Runs first, because it counts the reports.
  'moderation in a browser': moderation,
  'composing posts': composing,
  'edits, quotes and polls, in two browsers': edits,
  'lists and followed hashtags, by keyboard': lists,
  'direct messages, in two browsers': messages,
  'group conversations, in two browsers': groups,
  'a private channel on phones': channels,
  'the first screen of a channel': channelPage,
  'unread posts and mentions in channels': channelActivity,
  'new replies and followed threads': threadActivity,
  'search and media in a channel': channelSearch,
  'posts that change on an open page': postStates,
  'emoji reactions on a phone': reactions,
  'a reported channel on phones': channelCases,
  'undoing removals on phones': removals,
  'what a channel tells its managers and members': channelManagers,
  'retries and errors in forms': forms,
  'mutes and notification filters': mutes,
  'notifications on two devices': notifications,
  'filters on the site': filters,
  'private accounts': privateAccounts,
  'scheduled posts on a phone': scheduledPosts,
  'follow options and quote policies on a phone': followOptionsAndQuotes,
  'private notes on a phone': privateNotes,
  'more than four images, on a phone': manyImages,
  'timelines without replies, on a phone': timelineReplies,
  'unsaved changes': unsavedChanges,
  'the reader’s place and focus': reading,
  'the order of replies, on a phone': replyOrder,
  'a thread with three users, on phones and a desktop': threads,
};

/** These choose the public audience. The others run as on a new site: members only, and by invitation. */
const publicSuites = new Set([channels, threads]);

describe.skipIf((await findBrowser()) === undefined)('website features on one shared system (skipped without Chromium)', () => {
  let stage: Stage;
  beforeAll(async () => {
    const [system, windows] = await Promise.all([
      startWholeSystem({ secondGateway: true, livedIn: true, operators: 'asha' }),
      openWindows(),
    ]);
    stage = { system, windows };
  });
  afterAll(async () => {
    await stage?.windows.close();
    await stage?.system.stop();
  });

  describe.each(Object.entries(suites))('%s', (_, suite) => {
    beforeAll(async () => void (await (publicSuites.has(suite) ? makePublic : applySetupDefaults)(stage.system)));
    afterAll(() => stage.windows.vacate());
    suite(() => stage);
  });
});
