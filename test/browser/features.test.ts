import { afterAll, beforeAll, describe } from 'vitest';
import { findBrowser } from '../support/browser.ts';
import { startWholeSystem } from '../support/whole-system.ts';
import { openWindows } from '../support/windows.ts';
import { edits } from './features/edits.ts';
import { filters } from './features/filters.ts';
import { lists } from './features/lists.ts';
import { messages } from './features/direct-messages.ts';
import { moderation } from './features/moderation.ts';
import { peace } from './features/mutes.ts';
import { privateAccounts } from './features/follow-requests.ts';
import { privateNotes } from './features/private-notes.ts';
import { threads } from './features/threads.ts';
import { writing } from './features/posts.ts';
import type { Stage } from './features/stage.ts';

const subjects = {
  // First, since it counts the reports.
  'moderation in a browser': moderation,
  'writing on the site': writing,
  'edits, quotes and polls, in two browsers': edits,
  'lists and followed hashtags, by keyboard': lists,
  'messages, in two browsers': messages,
  'being left in peace, in a browser': peace,
  'filters on the site': filters,
  'private accounts': privateAccounts,
  'private notes on a phone': privateNotes,
  'a talk of three, on phones and a screen': threads,
};

describe.skipIf((await findBrowser()) === undefined)('the site by subject, on one system (skipped without Chromium)', () => {
  let stage: Stage;
  beforeAll(async () => {
    const [system, windows] = await Promise.all([startWholeSystem({ livedIn: true, operators: 'asha' }), openWindows()]);
    stage = { system, windows };
  });
  afterAll(async () => {
    await stage?.windows.close();
    await stage?.system.stop();
  });

  describe.each(Object.entries(subjects))('%s', (_, subject) => {
    afterAll(() => stage.windows.vacate());
    subject(() => stage);
  });
});
