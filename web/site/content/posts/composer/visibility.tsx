import { useEffect } from 'preact/hooks';
import { t } from '../../../../base/texts.ts';
import { draftOf, isDraftEmpty, saveDraft } from '../../../model/drafts.ts';
import { cachedPost } from '../../../model/posts.ts';
import { viewer } from '../../../model/viewer.ts';
import './visibility.css';

/** A draft defaults to followers-only if the account is private or its parent is followers-only. */
export function isForFollowers(draftKey: string): boolean {
  return draftOf(draftKey).isForFollowers ?? (viewer.value?.locked === true || cachedPost(draftKey).value?.visibility === 'FOLLOWERS');
}

export function VisibilityPicker({ draftKey }: { readonly draftKey: string }) {
  const isFollowersOnly = isForFollowers(draftKey);
  const hasContent = !isDraftEmpty(draftOf(draftKey));
  // Store the choice, so that the draft stays followers-only if its parent is deleted.
  useEffect(
    () => void (isFollowersOnly && hasContent && saveDraft(draftKey, { isForFollowers: true })),
    [draftKey, isFollowersOnly, hasContent],
  );
  if (!hasContent && !isFollowersOnly && draftOf(draftKey).isForFollowers === undefined) return null;
  return (
    <select
      class={isFollowersOnly ? 'pill-select visibility followers-only' : 'pill-select visibility'}
      aria-label={t('composer.visibility')}
      value={isFollowersOnly ? 'FOLLOWERS' : 'PUBLIC'}
      onChange={(event) => saveDraft(draftKey, { isForFollowers: event.currentTarget.value === 'FOLLOWERS' })}
    >
      <option value="PUBLIC">{t('composer.public')}</option>
      <option value="FOLLOWERS">{t('posts.followersOnly')}</option>
    </select>
  );
}

export function VisibilityNote({ draftKey }: { readonly draftKey: string }) {
  if (!isForFollowers(draftKey) || isDraftEmpty(draftOf(draftKey))) return null;
  return (
    <p class="visibility-note">
      {t('composer.followersOnlyHint')} {!viewer.value?.locked && t('privateAccount.off')}
    </p>
  );
}
