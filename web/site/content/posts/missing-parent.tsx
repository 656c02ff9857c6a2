import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import type { Post } from '../../model/fragments.generated.ts';

/** Marks a reply whose parent was deleted, is hidden from the viewer, or was never imported. */
export function MissingParent({ post }: { readonly post: Post }) {
  if (!post.isReply || post.inReplyTo) return null;
  return (
    <p class="post-context">
      <Icon name="reply" />
      <span>{t('posts.parentUnavailable')}</span>
    </p>
  );
}
