import { useEffect, useState } from 'preact/hooks';
import { ask } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { mutate } from '../../model/mutate.ts';
import { followTag, followsTag, unfollowTag } from '../../feeds/lists/documents.ts';
import { Switch } from '../../../ui/toggle-button.tsx';

export function TagButton({ tag, isOn }: { readonly tag: string; readonly isOn: boolean }) {
  const change = (wanted: boolean) => mutate(wanted ? followTag : unfollowTag, { tag });
  return <Switch name={`#${tag}`} isOn={isOn} on={t('Following')} off={t('Follow')} change={change} />;
}

/** In the head of a hashtag's page. */
export function FollowTag({ tag }: { readonly tag: string }) {
  const [answer, setAnswer] = useState<{ followsTag: boolean }>();
  useEffect(() => void ask<typeof answer>(followsTag, { tag }).then(setAnswer, () => setAnswer({ followsTag: false })), [tag]);
  return <div class="head-end">{answer && <TagButton tag={tag} isOn={answer.followsTag} />}</div>;
}
