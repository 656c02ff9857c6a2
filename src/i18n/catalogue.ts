import { aboutTexts } from './catalogue/about.ts';
import { accountsTexts } from './catalogue/accounts.ts';
import { exportTexts } from './catalogue/export.ts';
import { filtersTexts } from './catalogue/filters.ts';
import { registrationTexts } from './catalogue/registration.ts';
import { editsTexts } from './catalogue/edits.ts';
import { listsTexts } from './catalogue/lists.ts';
import { followRequestsTexts } from './catalogue/follow-requests.ts';
import { signInTexts } from './catalogue/sign-in.ts';
import { emailTexts } from './catalogue/email.ts';
import { directMessagesTexts } from './catalogue/direct-messages.ts';
import { casesTexts } from './catalogue/cases.ts';
import { moderationTexts } from './catalogue/moderation.ts';
import { oauthTexts } from './catalogue/oauth.ts';
import { notificationsTexts } from './catalogue/notifications.ts';
import { relationshipsTexts } from './catalogue/relationships.ts';
import { webPushTexts } from './catalogue/web-push.ts';
import { mediaTexts } from './catalogue/media.ts';
import { postsTexts } from './catalogue/posts.ts';
import { errorsTexts } from './catalogue/errors.ts';
import { dashboardTexts } from './catalogue/dashboard.ts';
import { appTexts } from './catalogue/app.ts';
import { threadsTexts } from './catalogue/threads.ts';
import { composerTexts } from './catalogue/composer.ts';
import { fill } from './text.ts';
import type { Language, Texts, Translation, ValuesOf } from './text.ts';

/** All that pages, mails and pushes say, by subject. The translations were made by a model. */
export const catalogue = {
  ...aboutTexts,
  ...accountsTexts,
  ...exportTexts,
  ...filtersTexts,
  ...registrationTexts,
  ...editsTexts,
  ...listsTexts,
  ...followRequestsTexts,
  ...signInTexts,
  ...emailTexts,
  ...directMessagesTexts,
  ...moderationTexts,
  ...casesTexts,
  ...oauthTexts,
  ...notificationsTexts,
  ...relationshipsTexts,
  ...webPushTexts,
  ...mediaTexts,
  ...postsTexts,
  ...errorsTexts,
  ...dashboardTexts,
  ...appTexts,
  ...threadsTexts,
  ...composerTexts,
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
