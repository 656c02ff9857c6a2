import { t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { send } from '../../model/mutate.ts';
import { postOf } from '../../model/posts.ts';
import { isViewer } from '../../model/viewer.ts';
import { revokeHiddenQuotesMutation } from './operations.generated.ts';

/** A quote that the author cannot see has no menu from which to revoke it. */
export function HiddenQuotes({ id, onDone }: { readonly id: string; readonly onDone: () => void }) {
  const post = postOf(id).value;
  if (!post || !isViewer(post.author.handle)) return null;
  const revoke = async () => {
    await send(revokeHiddenQuotesMutation, { id });
    onDone();
    showToast(t('quotes.hiddenRevoked'));
  };
  return (
    <Form submit={t('quotes.revokeHidden')} kind="" onSubmit={revoke}>
      <p>{t('quotes.hiddenHint')}</p>
    </Form>
  );
}
