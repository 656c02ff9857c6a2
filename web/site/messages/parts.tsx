import { directionOf } from '../../../src/texts/text.ts';
import { language, locale, t } from '../../base/texts.ts';
import type { PersonName } from '../data/types.ts';

const list = new Intl.ListFormat(locale, { style: 'short' });
/** A list runs as the page does, whatever its first name is. */
const direction = directionOf(language) === 'rtl' ? '\u200F' : '\u200E';

/** In a list each is isolated, so that a name of another direction moves no comma. */
export function namesOf(people: readonly PersonName[]): string {
  if (people.length > 1) return direction + list.format(people.map(({ name }) => `\u2068${name}\u2069`));
  return people[0]?.name ?? t('Nobody else is here');
}

export function WhoReads() {
  return (
    <p class="messages-note">
      {t(
        'Only the people in a conversation get its messages. They are not encrypted end to end: the operators of this server could read them.',
      )}
    </p>
  );
}

export function AboutRequests() {
  return (
    <p class="messages-note">{t('People you do not follow wait silently until you answer. They do not see that you have read it.')}</p>
  );
}
