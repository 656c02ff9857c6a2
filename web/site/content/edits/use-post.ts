import { useEffect, useState } from 'preact/hooks';
import { execute, type ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import type { PostDialogProps } from '../posts/open-dialog.ts';
import type { Operation } from '../../../base/operation.ts';

/** Loads a dialog's post. On failure, it shows the error and closes the dialog. */
export function usePost<Fields>(
  query: Operation<{ readonly post: Fields | null }, { id: string }>,
  { id, onClose }: PostDialogProps,
): Fields | null {
  const [fields, setFields] = useState<Fields | null>(null);
  useEffect(() => {
    const fail = (message: string) => (showToast(message), onClose());
    execute(query, { id }).then(
      ({ post }) => (post ? setFields(post) : fail(t('posts.notFound'))),
      ({ message }: ApiError) => fail(message),
    );
  }, [id]);
  return fields;
}
