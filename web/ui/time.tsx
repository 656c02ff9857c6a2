import { signal } from '@preact/signals';
import { language, locale, t } from '../base/texts.ts';

const now = signal(Date.now());
setInterval(() => (now.value = Date.now()), 20_000);

const short = new Intl.DateTimeFormat(locale, { day: 'numeric', month: 'short' });
const withYear = new Intl.DateTimeFormat(locale, { day: 'numeric', month: 'short', year: 'numeric' });
const unitDisplay = language === 'en' ? 'narrow' : 'short';
const inMinutes = new Intl.NumberFormat(locale, { style: 'unit', unit: 'minute', unitDisplay });
const inHours = new Intl.NumberFormat(locale, { style: 'unit', unit: 'hour', unitDisplay });
const full = new Intl.DateTimeFormat(locale, { dateStyle: 'long', timeStyle: 'short' });

export function fullTime(time: string): string {
  return full.format(new Date(time));
}

/** A relative timestamp that updates automatically, such as "now", "4m", "3h" or "12 Mar". */
export function Time({ at }: { readonly at: string }) {
  const date = new Date(at);
  return (
    <time dateTime={at} title={full.format(date)} dir="auto">
      {formatAge(date, now.value)}
    </time>
  );
}

function formatAge(date: Date, at: number): string {
  const minutes = Math.floor((at - date.getTime()) / 60_000);
  if (minutes < 1) return t('common.now');
  if (minutes < 60) return inMinutes.format(minutes);
  if (minutes < 24 * 60) return inHours.format(Math.floor(minutes / 60));
  return (date.getFullYear() === new Date(at).getFullYear() ? short : withYear).format(date);
}
