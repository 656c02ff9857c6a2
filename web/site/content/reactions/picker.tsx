import { reactionEmojis } from '../../../base/site.ts';
import { locale, t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { Menu, type MenuItem } from '../../../ui/menu.tsx';
import type { Post } from '../../model/fragments.generated.ts';
import { heart } from './like-state.ts';
import './picker.css';

const shownMax = 3;

export const compactCount = new Intl.NumberFormat(locale, { notation: 'compact' });

interface PickerProps {
  readonly post: Post;
  /** Undefined if the viewer cannot react. */
  readonly onPick: ((emoji: string) => void) | undefined;
}

/** Its button shows the post's most frequent emoji. They need no line of their own, so the page does not move when the first one arrives. */
export function ReactionPicker({ post: { reactions, viewerReaction }, onPick }: PickerProps) {
  const frequent = reactions.some(({ emoji }) => emoji !== heart) ? reactions.slice(0, shownMax).map(({ emoji }) => emoji) : [];
  if (reactionEmojis.value.length < 2) return null;
  const items = () =>
    reactionEmojis.value.map((emoji): MenuItem => {
      const count = reactions.find((each) => each.emoji === emoji)?.count;
      return {
        text: emoji,
        detail: count ? compactCount.format(count) : '',
        isSelected: emoji === viewerReaction,
        isDisabled: !onPick,
        run: () => onPick?.(emoji),
      };
    });
  return (
    <Menu label={[t('reactions.react'), ...frequent].join(' ')} buttonClass="post-action picker" items={items}>
      {frequent.join('') || <Icon name="smile" />}
    </Menu>
  );
}
