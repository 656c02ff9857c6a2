import { directionOf } from '../../../../src/i18n/text.ts';
import { language, locale, t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import type { UserName } from '../../model/types.ts';
import type { Conversation } from './operations.generated.ts';

type Members = Pick<Conversation, 'others' | 'unavailableCount'>;

const list = new Intl.ListFormat(locale, { style: 'short' });
/** A list runs as the page does, whatever its first name is. */
const direction = directionOf(language) === 'rtl' ? '\u200F' : '\u200E';

/** In a list each is isolated, so that a name of another direction moves no comma. */
export function namesOf(people: readonly Pick<UserName, 'name'>[]): string {
  if (people.length > 1) return direction + list.format(people.map(({ name }) => `\u2068${name}\u2069`));
  return people[0]?.name ?? '';
}

export const isGroup = ({ others, unavailableCount }: Members): boolean => others.length + unavailableCount > 1;

/** Includes the suspended and deleted members, so that a group never looks like a conversation of two. */
export function titleOf({ others, unavailableCount }: Members): string {
  return namesOf([...others, ...Array.from({ length: unavailableCount }, () => ({ name: t('profile.unavailable') }))]);
}

export function UnavailableAvatar({ size = 'm' }: { readonly size?: 's' | 'm' }) {
  return (
    <span class={`avatar ${size} avatar-unavailable`}>
      <Icon name="person" />
    </span>
  );
}

export function WhoReads() {
  return <p class="messages-note">{t('privacy.messages')}</p>;
}

export function AboutRequests() {
  return <p class="messages-note">{t('messages.requestsHint')}</p>;
}
