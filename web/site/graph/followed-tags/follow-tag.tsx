import { useEffect, useState } from 'preact/hooks';
import { ask } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { mutate } from '../../model/mutate.ts';
import { Switch } from '../../../ui/toggle-button.tsx';
import type { FollowsTagQuery } from './operations.generated.ts';
import { unfollowTagMutation, followsTagQuery, followTagMutation } from './operations.generated.ts';

export function TagButton({ tag, isOn }: { readonly tag: string; readonly isOn: boolean }) {
  const change = (wanted: boolean) => mutate(wanted ? followTagMutation : unfollowTagMutation, { tag });
  return <Switch name={`#${tag}`} isOn={isOn} on={t('Following')} off={t('Follow')} change={change} />;
}

/** In the head of a hashtag's page. */
export function FollowTag({ tag }: { readonly tag: string }) {
  const [answer, setAnswer] = useState<FollowsTagQuery>();
  useEffect(() => void ask(followsTagQuery, { tag }).then(setAnswer, () => setAnswer({ followsTag: false })), [tag]);
  return <div class="head-end">{answer && <TagButton tag={tag} isOn={answer.followsTag} />}</div>;
}
