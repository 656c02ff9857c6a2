import { directionOf } from '../../../../src/i18n/text.ts';
import { language, locale, t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import type { UserName } from '../../model/types.ts';
import type { Conversation } from './operations.generated.ts';

type Members = Pick<Conversation, 'others' | 'unavailableCount'>;

const list = new Intl.ListFormat(locale, { style: 'short' });
/** Makes a list of names follow the page's direction, regardless of the first name's script. */
const direction = directionOf(language) === 'rtl' ? '\u200F' : '\u200E';

/** Isolates each name, so that mixed text directions do not displace the commas. */
export function formatNames(users: readonly Pick<UserName, 'name'>[]): string {
  if (users.length > 1) return direction + list.format(users.map(({ name }) => `\u2068${name}\u2069`));
  return users[0]?.name ?? '';
}

export const isGroup = ({ others, unavailableCount }: Members): boolean => others.length + unavailableCount > 1;

/** Includes the suspended and deleted members, so that a group never looks like a conversation of two. */
export function titleOf({ others, unavailableCount }: Members): string {
  return formatNames([...others, ...Array.from({ length: unavailableCount }, () => ({ name: t('profile.unavailable') }))]);
}

export function UnavailableAvatar({ size = 'm' }: { readonly size?: 's' | 'm' }) {
  return (
    <span class={`avatar ${size} avatar-unavailable`}>
      <Icon name="person" />
    </span>
  );
}

export function PrivacyNote() {
  return <p class="messages-note">{t('privacy.messages')}</p>;
}

export function RequestsNote() {
  return <p class="messages-note">{t('messages.requestsHint')}</p>;
}
