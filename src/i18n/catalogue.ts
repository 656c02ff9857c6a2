import { aboutTexts } from './catalogue/about.ts';
import { accountTexts } from './catalogue/accounts.ts';
import { exportTexts } from './catalogue/export.ts';
import { filtersTexts } from './catalogue/filters.ts';
import { joiningTexts } from './catalogue/registration.ts';
import { edits } from './catalogue/edits.ts';
import { listsTexts } from './catalogue/lists.ts';
import { locksTexts } from './catalogue/follow-requests.ts';
import { keysTexts } from './catalogue/sign-in.ts';
import { mailTexts } from './catalogue/email.ts';
import { messagesTexts } from './catalogue/direct-messages.ts';
import { caseTexts } from './catalogue/cases.ts';
import { moderationTexts } from './catalogue/moderation.ts';
import { oauthTexts } from './catalogue/oauth.ts';
import { peaceTexts } from './catalogue/notifications.ts';
import { peopleTexts } from './catalogue/relationships.ts';
import { phoneTexts } from './catalogue/web-push.ts';
import { picturesTexts } from './catalogue/media.ts';
import { postsTexts } from './catalogue/posts.ts';
import { refusalsTexts } from './catalogue/errors.ts';
import { roomTexts } from './catalogue/dashboard.ts';
import { shellTexts } from './catalogue/app.ts';
import { threadsTexts } from './catalogue/threads.ts';
import { writingTexts } from './catalogue/composer.ts';
import { fill } from './text.ts';
import type { Language, Texts, Translation, ValuesOf } from './text.ts';

/** All that pages, mails and pushes say, by subject. The translations were made by a model. */
export const catalogue = {
  ...aboutTexts,
  ...accountTexts,
  ...exportTexts,
  ...filtersTexts,
  ...joiningTexts,
  ...edits,
  ...listsTexts,
  ...locksTexts,
  ...keysTexts,
  ...mailTexts,
  ...messagesTexts,
  ...moderationTexts,
  ...caseTexts,
  ...oauthTexts,
  ...peaceTexts,
  ...peopleTexts,
  ...phoneTexts,
  ...picturesTexts,
  ...postsTexts,
  ...refusalsTexts,
  ...roomTexts,
  ...shellTexts,
  ...threadsTexts,
  ...writingTexts,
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
