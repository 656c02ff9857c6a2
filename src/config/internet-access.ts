import { oneOf, parseList, parsePublicUrl } from './parse-settings.ts';

/** The features that connect to hosts which users choose. */
export const internetFeatures = ['push', 'previews', 'federation'] as const;
export type InternetFeature = (typeof internetFeatures)[number];

export function parseInternetAccess(text: string): InternetFeature[] {
  return text === 'none' ? [] : parseList(text).map(oneOf(internetFeatures, 'a feature', ', several separated by commas, or none'));
}

export function parsePrivateOrigins(text: string): string[] {
  return text.split(',').map((each) => new URL(parsePublicUrl(each.trim())).origin);
}

/** Anyone can post in a demo, so it must not fetch what they link to. */
export function demoInternetAccess(configured: readonly InternetFeature[]): InternetFeature[] {
  return configured.filter((feature) => feature === 'push');
}
