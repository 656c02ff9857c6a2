import { aboutTexts } from './catalogue/about.ts';
import { accountTexts } from './catalogue/account.ts';
import { exportTexts } from './catalogue/export.ts';
import { filtersTexts } from './catalogue/filters.ts';
import { joiningTexts } from './catalogue/joining.ts';
import { edits } from './catalogue/edits.ts';
import { listsTexts } from './catalogue/lists.ts';
import { locksTexts } from './catalogue/locks.ts';
import { keysTexts } from './catalogue/keys.ts';
import { mailTexts } from './catalogue/mail.ts';
import { messagesTexts } from './catalogue/messages.ts';
import { caseTexts } from './catalogue/cases.ts';
import { moderationTexts } from './catalogue/moderation.ts';
import { oauthTexts } from './catalogue/oauth.ts';
import { peaceTexts } from './catalogue/peace.ts';
import { peopleTexts } from './catalogue/people.ts';
import { phoneTexts } from './catalogue/phone.ts';
import { picturesTexts } from './catalogue/pictures.ts';
import { postsTexts } from './catalogue/posts.ts';
import { refusalsTexts } from './catalogue/refusals.ts';
import { roomTexts } from './catalogue/room.ts';
import { shellTexts } from './catalogue/shell.ts';
import { threadsTexts } from './catalogue/threads.ts';
import { writingTexts } from './catalogue/writing.ts';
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
