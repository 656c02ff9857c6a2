import { useEffect } from 'preact/hooks';
import { storedSignal } from '../../base/storage.ts';
import { t } from '../../base/texts.ts';
import { react } from '../content/reactions/react.ts';
import { openComposer } from '../content/posts/composer/open.ts';
import { navigate } from '../navigation/router.ts';

/** The keyboard shortcuts, as listed in Settings. */
export const shortcuts: readonly (readonly [key: string, label: string])[] = [
  ['j', t('shortcuts.next')],
  ['k', t('shortcuts.previous')],
  ['Enter', t('shortcuts.open')],
  ['l', t('posts.like')],
  ['r', t('posts.reply')],
  ['b', t('posts.bookmark')],
  ['n', t('composer.title')],
  ['h', t('nav.home')],
];

/** Shortcuts can be turned off, because speech input or stray key presses can trigger them. */
export const hasShortcuts = storedSignal('shortcuts', true);

/** Shortcuts do not apply in forms, menus and dialogs. */
function isTyping({ target, isComposing }: KeyboardEvent): boolean {
  const isInForm = target instanceof Element && target.closest('form, input, textarea, select, video, audio, [role=menu]') !== null;
  return isInForm || isComposing || document.querySelector('dialog[open]') !== null;
}

export function useShortcuts(): void {
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      if (!hasShortcuts.peek() || isTyping(event) || event.ctrlKey || event.metaKey || event.altKey) return;
      const focusedPost = document.activeElement?.closest<HTMLElement>('[data-post]');
      const id = focusedPost?.dataset['post'];
      if (event.key === 'j' || event.key === 'k') moveFocus(focusedPost, event.key === 'j' ? 1 : -1);
      else if (event.key === 'n') openComposer();
      else if (event.key === 'h') navigate('/', { resume: true });
      else if (id === undefined) return;
      else if (event.key === 'l') react('like', id);
      else if (event.key === 'b') react('bookmark', id);
      else if (event.key === 'r') openComposer(id);
      else if (event.key === 'Enter' && event.target === focusedPost) focusedPost?.click();
      else return;
      event.preventDefault();
    };
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, []);
}

/** Focuses an adjacent post, or the first visible post if none has focus. */
function moveFocus(from: HTMLElement | null | undefined, by: number): void {
  const posts = [...document.querySelectorAll<HTMLElement>('main [data-post]')];
  const next = from ? posts[posts.indexOf(from) + by] : posts.find((post) => post.getBoundingClientRect().top > 0);
  next?.focus({ preventScroll: true });
  next?.scrollIntoView({ block: 'center' });
}
