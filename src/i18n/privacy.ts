import type { Translate } from './catalogue.ts';

export interface PrivacyFacts {
  readonly erasedWithinDays: number | null;
  readonly isMembersOnly: boolean;
  readonly federates: boolean;
}

/** The standard paragraphs of the privacy page, which follow the operators' own text. */
export function privacyParagraphs(t: Translate, { erasedWithinDays, isMembersOnly, federates }: PrivacyFacts): string[] {
  return [
    ...(isMembersOnly ? [t('membersOnly.privacy')] : []),
    t('privacy.public'),
    t('privacy.followersOnly'),
    t('privacy.messages'),
    ...(federates ? [t('fediverse.privacy'), t('fediverse.copies')] : []),
    t('privacy.browser'),
    t('privacy.deletion'),
    t('privacy.removal'),
    erasureParagraph(t, erasedWithinDays),
    t('privacy.afterErasure'),
  ];
}

/** Says how long this site keeps deleted content. */
export function erasureParagraph(t: Translate, erasedWithinDays: number | null): string {
  return erasedWithinDays === null ? t('privacy.erasureOnRequest') : t('privacy.erasureScheduled', { count: erasedWithinDays });
}
