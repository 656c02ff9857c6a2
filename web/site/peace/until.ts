import { locale, t } from '../../base/texts.ts';

export function mutedUntil(until: string): string {
  return t('Muted until {time}', { time: new Date(until).toLocaleString(locale, { dateStyle: 'medium', timeStyle: 'short' }) });
}
