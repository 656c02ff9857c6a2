import type { Translate } from './catalogue.ts';

/** The standard paragraphs of the privacy page, which follow the operators' own text. */
export function privacyParagraphs(t: Translate, erasedWithinDays: number | null, isMembersOnly: boolean): string[] {
  return [
    ...(isMembersOnly ? [t('membersOnly.privacy')] : []),
    t('privacy.public'),
    t('privacy.followersOnly'),
    t('privacy.messages'),
    t('privacy.browser'),
    t('privacy.deletion'),
    erasureParagraph(t, erasedWithinDays),
    t('privacy.afterErasure'),
  ];
}

/** Says how long this site keeps deleted content. */
export function erasureParagraph(t: Translate, erasedWithinDays: number | null): string {
  return erasedWithinDays === null ? t('privacy.erasureOnRequest') : t('privacy.erasureScheduled', { count: erasedWithinDays });
}
