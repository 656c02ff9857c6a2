import { useEffect, useId, useState } from 'preact/hooks';
import { isMembersOnly, site } from '../../../../base/site.ts';
import { t } from '../../../../base/texts.ts';
import { Icon } from '../../../../ui/icon.tsx';
import { draftOf, isDraftEmpty, saveDraft, type DraftChannel } from '../../../model/drafts.ts';
import { viewer } from '../../../model/viewer.ts';
import { describeReplyControl, ReplyControlPicker } from '../../threads/audience.tsx';
import { visibilityOf } from './visibility.ts';
import { lazy } from '../../../../ui/lazy.tsx';
import { ChannelChoices, describeChannel } from '../../channels/audience.tsx';
import './audience.css';

const QuotePolicyField = lazy(async () => (await import('../../quotes/policy.tsx')).QuotePolicyField, { hideSpinner: true });

const visibilities = () =>
  ({
    PUBLIC: {
      icon: isMembersOnly.value ? 'people' : 'globe',
      name: isMembersOnly.value ? t('membersOnly.audience') : t('composer.public'),
      hint: t('composer.publicHint'),
    },
    UNLISTED: { icon: 'quiet', name: t('posts.unlisted'), hint: t('composer.unlistedHint') },
    FOLLOWERS: { icon: 'lock', name: t('posts.followersOnly'), hint: t('composer.followersOnlyHint') },
  }) as const;

interface AudienceProps {
  readonly draftKey: string;
  readonly fixedChannel: DraftChannel | undefined;
  readonly isReply: boolean;
}

/** A button that states who can see a draft and reply to it, and expands to change that. A reply follows its thread's reply control. */
export function AudienceControl({ draftKey, fixedChannel, isReply }: AudienceProps) {
  const [isOpen, setOpen] = useState(false);
  const { whoMayAnswer = 'EVERYBODY', quotePolicy = 'EVERYBODY' } = draftOf(draftKey);
  const visibility = visibilityOf(draftKey);
  const channel = fixedChannel ?? draftOf(draftKey).channel;
  const isFollowersOnly = !channel && visibility === 'FOLLOWERS';
  const hasContent = !isDraftEmpty(draftOf(draftKey));
  // Store the choice, so that the draft stays followers-only if its parent is deleted.
  useEffect(
    () => void (isFollowersOnly && hasContent && saveDraft(draftKey, { isForFollowers: true })),
    [draftKey, isFollowersOnly, hasContent],
  );
  // The panel closes when the draft is posted.
  useEffect(() => (hasContent ? () => setOpen(false) : undefined), [hasContent]);
  const { icon, name, hint } = channel ? describeChannel(channel) : visibilities()[visibility];
  const isReplyLimited = !isReply && whoMayAnswer !== 'EVERYBODY';
  const isQuotable = !channel && !isFollowersOnly;
  const isQuoteLimited = isQuotable && quotePolicy !== 'EVERYBODY';
  const summary = [name, isReplyLimited && t('composer.repliesLimited'), isQuoteLimited && t('quotePolicy.limited')]
    .filter(Boolean)
    .join(' · ');
  const label = (
    <>
      <Icon name={icon} />
      <span>{t('composer.audience', { summary })}</span>
    </>
  );
  if (channel && isReply)
    return (
      <div class="audience">
        <p>{label}</p>
      </div>
    );
  return (
    <div class="audience">
      <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {label}
      </button>
      {isOpen && (
        <div class="audience-panel">
          {fixedChannel ? <small>{hint}</small> : <VisibilityChoices draftKey={draftKey} offersChannels={!isReply} />}
          {!isReply && (
            <label class="audience-field">
              {t('threads.whoCanReply')}
              <ReplyControlPicker
                rule={whoMayAnswer}
                isInChannel={channel !== undefined}
                onChange={(rule) => saveDraft(draftKey, { whoMayAnswer: rule })}
              />
            </label>
          )}
          {isQuotable && <QuotePolicyField draftKey={draftKey} />}
          {site.federates && !channel && <small>{t('fediverse.audienceNote')}</small>}
        </div>
      )}
      {channel && hasContent && !isOpen && (
        <small>
          {hint}
          <br />
          {describeReplyControl(whoMayAnswer, true)}
        </small>
      )}
      {isFollowersOnly && hasContent && (
        <small>
          {!isOpen && hint} {!viewer.value?.locked && t('privateAccount.off')}
        </small>
      )}
    </div>
  );
}

function VisibilityChoices({ draftKey, offersChannels }: { readonly draftKey: string; readonly offersChannels: boolean }) {
  const group = useId();
  return (
    <div role="radiogroup" aria-label={t('composer.visibility')}>
      {Object.entries(visibilities()).map(([value, { name, hint }]) => (
        <label key={value} class="check">
          <input
            type="radio"
            name={group}
            checked={!draftOf(draftKey).channel && value === visibilityOf(draftKey)}
            onChange={() =>
              saveDraft(draftKey, { channel: undefined, isForFollowers: value === 'FOLLOWERS', isUnlisted: value === 'UNLISTED' })
            }
          />
          <span>
            {name} <small>{hint}</small>
          </span>
        </label>
      ))}
      {offersChannels && <ChannelChoices draftKey={draftKey} group={group} />}
    </div>
  );
}
