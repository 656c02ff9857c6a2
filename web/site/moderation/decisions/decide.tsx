import { useState } from 'preact/hooks';
import { headlineOf } from '../../../../src/i18n/moderation.ts';
import { ApiError } from '../../../base/api.ts';
import { locale, t } from '../../../base/texts.ts';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { navigate } from '../../navigation/router.ts';
import type { Reload } from '../../components/query.tsx';
import { RecordEntry } from '../record/entry.tsx';
import { MessageField } from '../evidence/text.tsx';
import type { Case } from '../cases/operations.generated.ts';
import { decideMutation, type Measure } from './operations.generated.ts';
import { isRemoteHandle } from '../../../../src/text/addresses.ts';
import { site } from '../../../base/site.ts';
import { restorePost } from '../../content/removals/restore.ts';

const verbs = {
  MESSAGE: 'decisions.sendMessage',
  WARN: 'decisions.warn',
  DELETE: 'decisions.deletePost',
  REMOVE_AVATAR: 'profile.removeAvatar',
  REMOVE_HEADER: 'profile.removeHeader',
  CLEAR_PROFILE: 'profileFields.clear',
  LIMIT: 'decisions.limit',
  SUSPEND: 'decisions.suspend',
  UNLIMIT: 'decisions.liftLimit',
  RESTORE: 'decisions.liftSuspension',
} as const;

const effects = {
  LIMIT: 'decisions.limitHint',
  SUSPEND: 'decisions.suspendHint',
} as const;

const days = new Intl.NumberFormat(locale, { style: 'unit', unit: 'day', unitDisplay: 'long' });

/** The decision form. Its submit button lists the selected actions. */
export function DecisionForm({
  userId,
  found,
  rules,
  reload,
}: {
  readonly userId: string;
  readonly found: Case;
  readonly rules: readonly string[];
  readonly reload: Reload;
}) {
  const { person, post, reports } = found;
  const [selected, setSelected] = useState<readonly Measure[]>([]);
  const [initialDecisionId] = useState(person.lastDecision);
  const isRemote = isRemoteHandle(person.handle);
  const available = availableActions(found);
  const measures = available.filter((action) => selected.includes(action));
  const removesPost = measures.includes('DELETE') && post !== null && !post.isMessage && !post.deleted;
  const latestDecision = person.history.find(({ kind, decisionId }) => kind === 'DECISION' && decisionId === person.lastDecision);

  const decide = async ({ rule, words, hours }: FormValues) => {
    if (measures.length === 0 && reports.length === 0) throw new ApiError(t('decisions.chooseAction'), 'BAD_USER_INPUT');
    const target = { handle: userId, postId: post?.postId, seen: person.lastDecision };
    try {
      await mutate(decideMutation, {
        ...target,
        measures,
        rule,
        words: measures.length > 0 ? words : undefined,
        hours: Number(hours) || null,
      });
    } catch (error) {
      if ((error as ApiError).code === 'already-decided') await reload();
      throw error;
    }
    showToast(
      headlineOf({ kind: 'DECISION', measures, post }, t),
      removesPost ? { text: t('removals.restore'), run: () => void restorePost(post.postId) } : undefined,
    );
    navigate('/moderation', { replace: true });
  };
  const verbOf = (action: Measure) => t(action === 'DELETE' && post?.isMessage ? 'messages.delete' : verbs[action]);
  const toggle = (action: Measure) =>
    setSelected(selected.includes(action) ? selected.filter((other) => other !== action) : [...selected, action]);
  return (
    <section class="card">
      <Form submit={measures.map(verbOf).join(' · ') || t(reports.length > 0 ? 'decisions.dismiss' : 'decisions.apply')} onSubmit={decide}>
        <h2>{t('decisions.title')}</h2>
        <div class="mod-row" role="group" aria-label={t('decisions.title')}>
          {available.map((action) => (
            <label key={action} class="button mod-action">
              <input type="checkbox" checked={measures.includes(action)} onChange={() => toggle(action)} />
              {verbOf(action)}
            </label>
          ))}
        </div>
        {isRemote && <p class="mod-meta">{t('fediverse.moderationNote')}</p>}
        {!person.viewerMayChangeSuspension && <p class="mod-meta">{t('decisions.suspendedByOperator')}</p>}
        {measures.includes('DELETE') && (
          <p class="mod-meta">{t(removesPost ? 'removals.staffHint' : post?.deleted ? 'removals.takeOverHint' : 'decisions.deleteHint')}</p>
        )}
        {measures.length > 0 && <ActionDetails measures={measures} rules={rules} />}
        {measures.includes('SUSPEND') && (isRemote || site.federates) && (
          <p class="mod-meta">{isRemote ? t('fediverse.suspendRemoteHint') : t('fediverse.suspendLocalHint')}</p>
        )}
        {measures.includes('SUSPEND') && !isRemote && site.federates && <p class="mod-meta">{t('fediverse.suspendDurationHint')}</p>}
        {/* The message stays mounted, so that it survives a change from one action to another. */}
        <div hidden={measures.length === 0}>
          {isRemote ? (
            <MessageField label={t('fediverse.moderationReason')} />
          ) : (
            <MessageField label={t('decisions.message')} hint={t('decisions.messageHint')} />
          )}
        </div>
        {person.lastDecision !== initialDecisionId && latestDecision && <RecordEntry entry={latestDecision} where="case" />}
      </Form>
    </section>
  );
}

function ActionDetails({ measures, rules }: { readonly measures: readonly Measure[]; readonly rules: readonly string[] }) {
  const explained = Object.entries(effects).filter(([action]) => measures.includes(action as Measure));
  return (
    <>
      {explained.length > 0 && <p class="mod-meta">{explained.map(([, effect]) => t(effect)).join(' ')}</p>}
      {(measures.includes('LIMIT') || measures.includes('SUSPEND')) && (
        <label class="field">
          <span>{t('common.duration')}</span>
          <select class="input" name="hours">
            <option value="">{t('decisions.indefinite')}</option>
            {[1, 3, 7, 30].map((count) => (
              <option key={count} value={count * 24}>
                {days.format(count)}
              </option>
            ))}
          </select>
        </label>
      )}
      <RuleField rules={rules} />
    </>
  );
}

export function RuleField({ rules }: { readonly rules: readonly string[] }) {
  if (rules.length === 0) return null;
  return (
    <label class="field">
      <span>{t('decisions.rule')}</span>
      <select class="input" name="rule">
        <option value="">{t('decisions.noRule')}</option>
        {rules.map((rule) => (
          <option key={rule} value={rule}>
            {rule}
          </option>
        ))}
      </select>
    </label>
  );
}

function availableActions({ person, post }: Case): Measure[] {
  if (person.deleted) return [];
  const available: Measure[] = isRemoteHandle(person.handle) ? [] : ['MESSAGE', 'WARN'];
  // A post that a channel's manager removed looks deleted to staff, who can still take that removal over.
  if (post && (!post.deleted || (post.channel && !post.erased && post.removed?.removedBy !== 'STAFF'))) available.push('DELETE');
  if (person.avatar) available.push('REMOVE_AVATAR');
  if (person.header) available.push('REMOVE_HEADER');
  if (!post) available.push('CLEAR_PROFILE');
  available.push(person.limited ? 'UNLIMIT' : 'LIMIT');
  if (person.viewerMayChangeSuspension) available.push(person.suspended ? 'RESTORE' : 'SUSPEND');
  return available;
}
