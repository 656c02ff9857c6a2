import { locale } from '../../../base/texts.ts';

const timeFormat = new Intl.DateTimeFormat(locale, { month: 'short', day: 'numeric', hour: 'numeric', minute: 'numeric' });

export const shortTime = (time: string): string => timeFormat.format(new Date(time));
