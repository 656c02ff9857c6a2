import { t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { cachedPost } from '../../model/posts.ts';
import { isViewer } from '../../model/viewer.ts';
import { revokeHiddenQuotesMutation } from './operations.generated.ts';

/** Lets the quoted author revoke the quotes that they cannot see, and so cannot revoke from a post's menu. */
export function HiddenQuotes({ id, onDone }: { readonly id: string; readonly onDone: () => void }) {
  const post = cachedPost(id).value;
  if (!post || !isViewer(post.author.handle)) return null;
  const revoke = async () => {
    await mutateOnce(revokeHiddenQuotesMutation, { id });
    onDone();
    showToast(t('quotes.hiddenRevoked'));
  };
  return (
    <Form submit={t('quotes.revokeHidden')} kind="" onSubmit={revoke}>
      <p>{t('quotes.hiddenHint')}</p>
    </Form>
  );
}
