import { t } from '../../base/texts.ts';
import { Form } from '../../parts/form.tsx';
import { say } from '../../parts/toast.tsx';
import { send } from '../data/mutate.ts';
import { postOf } from '../data/posts.ts';
import { isViewer } from '../data/viewer.ts';
import { revokeHiddenQuotes } from '../locks/documents.ts';

/** A quote that the author cannot see has no menu from which to revoke it. */
export function HiddenQuotes({ id, onDone }: { readonly id: string; readonly onDone: () => void }) {
  const post = postOf(id).value;
  if (!post || !isViewer(post.author.handle)) return null;
  const revoke = async () => {
    await send(revokeHiddenQuotes, { id });
    onDone();
    say(t('Your post was removed from any hidden quotes.'));
  };
  return (
    <Form submit={t('Remove from hidden quotes')} kind="" onSubmit={revoke}>
      <p>{t('Some quotes may be hidden from you, such as followers-only posts. You can permanently remove your post from them.')}</p>
    </Form>
  );
}
