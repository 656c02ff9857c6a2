import type { Language } from '../../../src/i18n/text.ts';

export interface Term {
  /** The word that every message uses. */
  readonly use: string;
  readonly insteadOf: RegExp;
  /** Limits the rule to messages whose English matches, because the other word has a meaning of its own. */
  readonly translating?: RegExp;
  /** The ids of messages in which the other word is correct. */
  readonly except?: readonly string[];
}

const muting = /^(?!.*\bhid).*mut(e|ing)/i;

/** One word for each thing, in each language. Add a term when you find that two messages disagree. */
export const glossary: Readonly<Record<Language, readonly Term[]>> = {
  en: [
    { use: 'admin', insteadOf: /\boperator|administrator/i },
    { use: 'username', insteadOf: /\b(your|their|a|this) handle\b|user name/i },
    { use: 'post', insteadOf: /\b(tweet|toot)s?\b/i },
    { use: 'repost', insteadOf: /\b(retweet|boost|reblog)/i },
    { use: 'log in', insteadOf: /\bsign(ed)? (in|out)\b/i },
    { use: 'email', insteadOf: /e-mail/i },
    { use: 'MB, GB', insteadOf: /[KMG]iB/ },
  ],
  de: [
    { use: 'Admin', insteadOf: /Betreiber|Administrator|Operator/i },
    { use: 'Nutzername', insteadOf: /Benutzer/i },
    { use: 'Benachrichtigung', insteadOf: /Mitteilung/i },
    { use: 'Versuch es', insteadOf: /versuche es/i },
    { use: 'nicht gelistet', insteadOf: /ungelistet/i },
    { use: 'Sichtbarkeit', insteadOf: /Publikum|Zielgruppe/i },
    { use: 'Website', insteadOf: /\bSeite\b|Webseite|Instanz/, translating: /^(?!.*\bpage).*\bsite\b/i },
    { use: 'Konto', insteadOf: /\bAccounts?\b/ },
    { use: 'Passwort', insteadOf: /Kennwort/i },
    { use: 'du', insteadOf: /[\p{Ll},] (Sie|Ihnen|Ihre?[mnrs]?)\b|^Sie \p{L}+en\b/u },
    { use: 'MB, GB', insteadOf: /[KMG]iB/ },
  ],
  es: [
    { use: 'administrador', insteadOf: /operador|la administración/i, translating: /\badmins?\b/i },
    { use: 'no listada', insteadOf: /sin listar/i },
    { use: 'visibilidad', insteadOf: /audiencia/i },
    { use: 'ajustes', insteadOf: /configuración/i, translating: /settings/i },
    { use: 'hashtag', insteadOf: /etiqueta/i, translating: /hashtag/i },
    { use: 'vídeo', insteadOf: /\bvideos?\b/i },
    { use: 'tú', insteadOf: /\busted/i },
    { use: 'MB, GB', insteadOf: /[KMG]iB/ },
  ],
  fr: [
    { use: 'administrateur', insteadOf: /opérat(eur|rice)|responsable|l’administration/i, translating: /\badmins?\b/i },
    { use: 'mettre en sourdine', insteadOf: /masqu/i, translating: muting },
    { use: 'fermer', insteadOf: /masqu/i, translating: /dismiss/i },
    { use: 'publication en mode public', insteadOf: /publications? publiques?/i },
    { use: 'visibilité', insteadOf: /audience/i },
    { use: 'e-mail', insteadOf: /courriel|\bemail/i },
    // These two address the viewer together with another person.
    { use: 'tu', insteadOf: /\b(vous|votre|vos)\b|(?<!ch|ass)ez\b/i, except: ['blocks.confirm', 'profile.blockedHint'] },
    { use: 'Mo, Go', insteadOf: /\b[KMG](io|i?B)\b/ },
  ],
  ja: [
    { use: '管理者', insteadOf: /運営者|オペレーター|管理人/, translating: /\badmins?\b/i },
    { use: '投稿', insteadOf: /(?<!リ)ポスト/ },
    { use: 'ユーザー', insteadOf: /ユーザ(?!ー)/ },
    { use: 'サーバー', insteadOf: /サーバ(?!ー)/ },
    { use: 'ログイン', insteadOf: /サインイン/ },
    { use: '動画', insteadOf: /ビデオ/ },
    { use: '未収載', insteadOf: /非収載|限定公開/ },
    { use: 'MB, GB', insteadOf: /[KMG]iB/ },
  ],
  ar: [
    // A channel's manager is مدير, and a moderator is مشرف.
    { use: 'مسؤول', insteadOf: /مشغّ?ل|مدير/, translating: /^(?!.*manager).*\badmins?\b/i },
    { use: 'منشور', insteadOf: /تدوين|تغريد/ },
    { use: 'وسم', insteadOf: /هاشتا/ },
    { use: 'كلمة المرور', insteadOf: /كلمة (ال)?سر/ },
    { use: 'خادم', insteadOf: /خادوم|سيرفر/ },
    { use: 'ميغابايت', insteadOf: /ميبيبايت|ميجابايت/ },
  ],
};
