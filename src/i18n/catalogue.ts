import { aboutTexts } from './catalogue/about.ts';
import { accountsTexts } from './catalogue/accounts.ts';
import { appTexts } from './catalogue/app.ts';
import { casesTexts } from './catalogue/cases.ts';
import { composerTexts } from './catalogue/composer.ts';
import { dashboardTexts } from './catalogue/dashboard.ts';
import { directMessagesTexts } from './catalogue/direct-messages.ts';
import { editsTexts } from './catalogue/edits.ts';
import { emailTexts } from './catalogue/email.ts';
import { errorsTexts } from './catalogue/errors.ts';
import { exportTexts } from './catalogue/export.ts';
import { filtersTexts } from './catalogue/filters.ts';
import { followRequestsTexts } from './catalogue/follow-requests.ts';
import { listsTexts } from './catalogue/lists.ts';
import { mediaTexts } from './catalogue/media.ts';
import { moderationTexts } from './catalogue/moderation.ts';
import { notificationsTexts } from './catalogue/notifications.ts';
import { oauthTexts } from './catalogue/oauth.ts';
import { pollsTexts } from './catalogue/polls.ts';
import { postsTexts } from './catalogue/posts.ts';
import { privateNotesTexts } from './catalogue/private-notes.ts';
import { quotesTexts } from './catalogue/quotes.ts';
import { rateLimitsTexts } from './catalogue/rate-limits.ts';
import { registrationTexts } from './catalogue/registration.ts';
import { relationshipsTexts } from './catalogue/relationships.ts';
import { signInTexts } from './catalogue/sign-in.ts';
import { threadsTexts } from './catalogue/threads.ts';
import { webPushTexts } from './catalogue/web-push.ts';
import { fill } from './text.ts';
import type { Language, Texts, Translation, ValuesOf } from './text.ts';

/** The texts of pages, emails and push notifications, by feature. The translations were made by a model. */
export const catalogue = {
  ...aboutTexts,
  ...accountsTexts,
  ...appTexts,
  ...casesTexts,
  ...composerTexts,
  ...dashboardTexts,
  ...directMessagesTexts,
  ...editsTexts,
  ...emailTexts,
  ...errorsTexts,
  ...exportTexts,
  ...filtersTexts,
  ...followRequestsTexts,
  ...listsTexts,
  ...mediaTexts,
  ...moderationTexts,
  ...notificationsTexts,
  ...oauthTexts,
  ...pollsTexts,
  ...postsTexts,
  ...privateNotesTexts,
  ...quotesTexts,
  ...rateLimitsTexts,
  ...registrationTexts,
  ...relationshipsTexts,
  ...signInTexts,
  ...threadsTexts,
  ...webPushTexts,
};

export type Text = keyof typeof catalogue;

/** `t` for what the server writes. Pages load one language alone. */
export function translatorOf(language: Language) {
  return <Key extends Text>(text: Key, ...[values]: ValuesOf<Key>): string =>
    fill<string>(language, text, language === 'en' ? undefined : (catalogue as Texts)[text]![language], values).join('');
}

export type Translate = ReturnType<typeof translatorOf>;

/** All texts in one language, as a page loads them. */
export function translationsOf(language: Exclude<Language, 'en'>): Record<string, Translation> {
  return Object.fromEntries(Object.entries(catalogue as Texts).map(([text, all]) => [text, all[language]]));
}
