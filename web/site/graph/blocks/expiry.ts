import { locale, t } from '../../../base/texts.ts';

const format = (time: string): string => new Date(time).toLocaleString(locale, { dateStyle: 'medium', timeStyle: 'short' });

export function mutedUntil(until: string): string {
  return t('mutes.until', { time: format(until) });
}

export function describeExpiry(expiresAt: string): string {
  return new Date(expiresAt) <= new Date() ? t('filters.expired') : t('filters.activeUntil', { time: format(expiresAt) });
}
