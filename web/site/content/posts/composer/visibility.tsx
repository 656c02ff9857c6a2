import { useEffect } from 'preact/hooks';
import { t } from '../../../../base/texts.ts';
import { draftOf, isEmpty, saveDraft } from '../../../model/drafts.ts';
import { postOf } from '../../../model/posts.ts';
import { viewer } from '../../../model/viewer.ts';
import './visibility.css';

/** Unless its author says otherwise, a draft is for followers if the account is private, or what it answers is for followers. */
export function isForFollowers(about: string): boolean {
  return draftOf(about).isForFollowers ?? (viewer.value?.locked === true || postOf(about).value?.visibility === 'FOLLOWERS');
}

/** Who may read the draft `about`. */
export function VisibilityPicker({ about }: { readonly about: string }) {
  const isClosed = isForFollowers(about);
  const isBegun = !isEmpty(draftOf(about));
  // What was begun for followers stays so, also when what it answers goes.
  useEffect(() => void (isClosed && isBegun && saveDraft(about, { isForFollowers: true })), [about, isClosed, isBegun]);
  if (!isBegun && !isClosed && draftOf(about).isForFollowers === undefined) return null;
  return (
    <select
      class={isClosed ? 'answer-rule readers closed' : 'answer-rule readers'}
      aria-label={t('composer.visibility')}
      value={isClosed ? 'FOLLOWERS' : 'PUBLIC'}
      onChange={(event) => saveDraft(about, { isForFollowers: event.currentTarget.value === 'FOLLOWERS' })}
    >
      <option value="PUBLIC">{t('composer.public')}</option>
      <option value="FOLLOWERS">{t('posts.followersOnly')}</option>
    </select>
  );
}

export function VisibilityNote({ about }: { readonly about: string }) {
  if (!isForFollowers(about) || isEmpty(draftOf(about))) return null;
  return (
    <p class="readers-note">
      {t('composer.followersOnlyHint')} {!viewer.value?.locked && t('privateAccount.off')}
    </p>
  );
}
