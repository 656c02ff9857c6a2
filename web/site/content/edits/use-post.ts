import { useEffect, useState } from 'preact/hooks';
import { ask } from '../../../base/api.ts';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { say } from '../../../ui/toast.tsx';
import type { PostDialogProps } from '../posts/open-dialog.ts';

interface Answer<Fields> {
  readonly post: Fields | null;
}

/** What a dialog needs of its post. If that cannot be had, it says why and closes. */
export function usePost<Fields>(query: string, { id, onClose }: PostDialogProps): Answer<Fields> {
  const [answer, setAnswer] = useState<Answer<Fields>>({ post: null });
  useEffect(() => {
    const fail = (why: string) => (say(why), onClose());
    ask<Answer<Fields>>(query, { id }).then(
      ({ post }) => (post ? setAnswer({ post }) : fail(t('There is no such post.'))),
      ({ message }: ApiError) => fail(message),
    );
  }, [id]);
  return answer;
}
