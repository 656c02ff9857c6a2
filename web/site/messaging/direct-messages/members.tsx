import { directionOf } from '../../../../src/i18n/text.ts';
import { language, locale, t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import type { UserName } from '../../model/types.ts';
import type { ListedConversation } from './operations.generated.ts';

type Members = Pick<ListedConversation, 'group' | 'others' | 'unavailableCount'>;

const list = new Intl.ListFormat(locale, { style: 'short' });
/** Makes a list of names follow the page's direction, regardless of the first name's script. */
const direction = directionOf(language) === 'rtl' ? '\u200F' : '\u200E';

export const isolate = (text: string): string => `\u2068${text}\u2069`;

/** Isolates each name, so that mixed text directions do not displace the commas. */
export function formatNames(users: readonly Pick<UserName, 'name'>[]): string {
  if (users.length > 1) return direction + list.format(users.map(({ name }) => isolate(name)));
  return users[0]?.name ?? '';
}

/** `group` is null until the first message has been sent. */
export const isGroup = ({ group, others, unavailableCount }: Members): boolean => group !== null || others.length + unavailableCount > 1;

/** Includes the suspended and deleted members. */
export function formatMembers(users: readonly Pick<UserName, 'name'>[], unavailableCount: number): string {
  return formatNames([...users, ...Array.from({ length: unavailableCount }, () => ({ name: t('profile.unavailable') }))]);
}

/** A group never looks like a conversation of two, however few members remain. */
export function titleOf({ group, others, unavailableCount }: Members): string {
  if (group?.name) return group.name;
  const [names, count] = [formatMembers(others, unavailableCount), others.length + unavailableCount];
  if (group === null || count > 1) return names;
  return count === 0 ? t('groups.empty') : t('groups.with', { names: isolate(names) });
}

export const idsOf = ({ others }: Members): string[] => others.map(({ id }) => id);

export const handlesOf = ({ others }: Members): string[] => others.map(({ handle }) => handle);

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
