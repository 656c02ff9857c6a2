import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { mutate } from '../../model/mutate.ts';
import { ToggleButton } from '../../../ui/toggle-button.tsx';
import { unfollowTagMutation, followsTagQuery, followTagMutation, type FollowsTagQuery } from './operations.generated.ts';

export function TagButton({ tag, isOn }: { readonly tag: string; readonly isOn: boolean }) {
  const change = (shouldFollow: boolean) => mutate(shouldFollow ? followTagMutation : unfollowTagMutation, { tag });
  return <ToggleButton name={`#${tag}`} isOn={isOn} on={t('follows.following')} off={t('follows.follow')} change={change} />;
}

/** The button in the header of a hashtag's page. */
export function FollowTag({ tag }: { readonly tag: string }) {
  const [result, setResult] = useState<FollowsTagQuery>();
  useEffect(() => void execute(followsTagQuery, { tag }).then(setResult, () => setResult({ followsTag: false })), [tag]);
  return <div class="head-end">{result && <TagButton tag={tag} isOn={result.followsTag} />}</div>;
}
