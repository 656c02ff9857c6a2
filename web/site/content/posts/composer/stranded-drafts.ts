import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../../base/api.ts';
import { t } from '../../../../base/texts.ts';
import { channelDraftKey, draftKeys, draftOf, isDraftEmpty, saveDraft } from '../../../model/drafts.ts';
import { outbox, type PendingPost } from '../../../model/outbox.ts';
import { cachedPost, refreshPost } from '../../../model/posts.ts';
import { viewer } from '../../../model/viewer.ts';
import { channelToPostInQuery } from '../../channels/audience.generated.ts';
import { mustJoin } from '../../channels/membership.ts';

/**
 * Finds the drafts that the viewer can no longer reach, because they lost access to the channel or the parent post is gone. They are
 * presented as failed posts, with the draft's key as the `commandId`, so that editing one opens that draft with its audience.
 */
export function useStrandedDrafts(): PendingPost[] {
  const [found, setFound] = useState<readonly (readonly [key: string, reason: string | undefined])[]>([]);
  const isListed = (key: string) => !isDraftEmpty(draftOf(key)) && !outbox.value.some(({ commandId }) => commandId === key);
  useEffect(() => {
    const keys = draftKeys().filter(isListed);
    void Promise.all(keys.map(async (key) => [key, await findObstacle(key).catch(() => undefined)] as const)).then(setFound);
  }, []);
  return found.flatMap(([key, refusal]) => {
    const { text, inReplyTo = null, channel } = draftOf(key);
    return refusal && isListed(key) ? { commandId: key, author: viewer.value!.id, input: { text, inReplyTo }, channel, refusal } : [];
  });
}

async function findObstacle(draftKey: string): Promise<string | undefined> {
  const { inReplyTo } = draftOf(draftKey);
  if (inReplyTo !== undefined) {
    const parent = (await refreshPost(inReplyTo)) ? cachedPost(inReplyTo).peek() : 'gone';
    if (parent === 'gone') return t('composer.parentUnavailable');
    return parent && mustJoin(parent) ? t('composer.channelUnavailable') : undefined;
  }
  const id = draftKey.split(' ')[1] ?? '';
  if (draftKey !== channelDraftKey(id)) return undefined;
  const { channel } = await execute(channelToPostInQuery, { id });
  if (channel?.viewerMayPost) return undefined;
  // A draft of an earlier version names its channel only in its key.
  if (!draftOf(draftKey).channel)
    saveDraft(draftKey, { channel: { id, name: channel?.name ?? '', isPrivate: channel?.access !== 'OPEN' } });
  return t('composer.channelUnavailable');
}
