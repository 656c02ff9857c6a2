// Posts store canonical BCP 47 tags. Apps look a language up in Mastodon's list, which has ISO 639 codes and distinguishes regions only for Chinese.

const mastodonCodes: readonly (readonly [tag: RegExp, code: string])[] = [
  [/^fil\b/, 'tl'],
  [/^sr-ME$/, 'cnr'],
  [/^yue\b/, 'zh-YUE'],
  [/^zh-(?:Hant-)?(?:HK|MO)\b/, 'zh-HK'],
  [/^zh-(?:Hant|TW)\b/, 'zh-TW'],
  [/^zh-(?:Hans|CN)\b/, 'zh-CN'],
];

export function toMastodonLanguage(tag: string | null): string | null {
  if (tag === null || tag === 'und') return null;
  return mastodonCodes.find(([pattern]) => pattern.test(tag))?.[1] ?? tag.split('-')[0]!;
}

/** `Intl` rejects Mastodon's code for Cantonese. */
export function fromMastodonLanguage(code: string | undefined): string | null {
  return code?.toLowerCase() === 'zh-yue' ? 'yue' : (code ?? null);
}
