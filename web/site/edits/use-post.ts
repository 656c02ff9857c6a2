import { useEffect, useState } from 'preact/hooks';
import { ask } from '../../base/api.ts';
import type { ApiError } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import { say } from '../../parts/toast.tsx';
import type { PostDialogProps } from '../post/post-dialog.tsx';

/** What a dialog needs of its post. If that cannot be had, it says why and closes. */
export function usePost<Fields>(query: string, { id, onClose }: PostDialogProps): Fields | undefined {
  const [fields, setFields] = useState<Fields>();
  useEffect(() => {
    const fail = (why: string) => (say(why), onClose());
    ask<{ post: Fields | null }>(query, { id }).then(
      ({ post }) => (post ? setFields(post) : fail(t('There is no such post.'))),
      ({ message }: ApiError) => fail(message),
    );
  }, [id]);
  return fields;
}
