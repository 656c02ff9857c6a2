import { useState } from 'preact/hooks';
import { headlineOf } from '../../../../src/i18n/moderation.ts';
import type { ApiError } from '../../../base/api.ts';
import { locale, t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { go } from '../../navigation/router.ts';
import type { Reload } from '../../components/query.tsx';
import { RecordEntry } from '../record/entry.tsx';
import { WordsField } from '../evidence/text.tsx';
import type { Case } from '../cases/operations.generated.ts';
import type { FormValues } from '../../../ui/form.tsx';
import type { Measure } from './operations.generated.ts';
import { decideMutation } from './operations.generated.ts';

const verbs = {
  MESSAGE: 'decisions.sendMessage',
  WARN: 'decisions.warn',
  DELETE: 'decisions.deletePost',
  REMOVE_AVATAR: 'profile.removeAvatar',
  REMOVE_HEADER: 'profile.removeHeader',
  LIMIT: 'decisions.limit',
  SUSPEND: 'decisions.suspend',
  UNLIMIT: 'decisions.liftLimit',
  RESTORE: 'decisions.liftSuspension',
} as const;

const effects = {
  DELETE: 'decisions.deleteHint',
  LIMIT: 'decisions.limitHint',
  SUSPEND: 'decisions.suspendHint',
} as const;

const days = new Intl.NumberFormat(locale, { style: 'unit', unit: 'day', unitDisplay: 'long' });

/** The button names what will happen. */
export function Decide({ found, rules, reload }: { readonly found: Case; readonly rules: readonly string[]; readonly reload: Reload }) {
  const { person, post } = found;
  const [ticked, setTicked] = useState<readonly Measure[]>([]);
  const [knownAtFirst] = useState(person.lastDecision);
  const offered = offeredFor(found);
  const measures = offered.filter((measure) => ticked.includes(measure));
  const meanwhile = person.history.find(({ kind, decisionId }) => kind === 'DECISION' && decisionId === person.lastDecision);

  const decide = async ({ rule, words, hours }: FormValues) => {
    const about = { handle: person.handle, postId: post?.postId, seen: person.lastDecision };
    try {
      await mutate(decideMutation, { ...about, measures, rule, words, hours: Number(hours) || null });
    } catch (error) {
      if ((error as ApiError).code === 'already-decided') await reload();
      throw error;
    }
    showToast(headlineOf({ kind: 'DECISION', measures, post }, t));
    go('/moderation', { replace: true });
  };
  const verbOf = (measure: Measure) => t(measure === 'DELETE' && post?.isMessage ? 'messages.delete' : verbs[measure]);
  const toggle = (measure: Measure) =>
    setTicked(ticked.includes(measure) ? ticked.filter((other) => other !== measure) : [...ticked, measure]);
  return (
    <section class="card">
      <Form submit={measures.map(verbOf).join(' · ') || t('decisions.dismiss')} onSubmit={decide}>
        <h2>{t('decisions.title')}</h2>
        <div class="mod-row" role="group" aria-label={t('decisions.title')}>
          {offered.map((measure) => (
            <label key={measure} class="button mod-measure">
              <input type="checkbox" checked={measures.includes(measure)} onChange={() => toggle(measure)} />
              {verbOf(measure)}
            </label>
          ))}
        </div>
        {!person.viewerMayChangeSuspension && <p class="mod-meta">{t('decisions.suspendedByOperator')}</p>}
        {measures.length > 0 && <Particulars measures={measures} rules={rules} />}
        {person.lastDecision !== knownAtFirst && meanwhile && <RecordEntry entry={meanwhile} where="case" />}
      </Form>
    </section>
  );
}

function Particulars({ measures, rules }: { readonly measures: readonly Measure[]; readonly rules: readonly string[] }) {
  const explained = Object.entries(effects).filter(([measure]) => measures.includes(measure as Measure));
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
      {rules.length > 0 && (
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
      )}
      <WordsField label={t('decisions.message')} hint={t('decisions.messageHint')} />
    </>
  );
}

function offeredFor({ person, post }: Case): Measure[] {
  if (person.deleted) return [];
  const offered: Measure[] = ['MESSAGE', 'WARN'];
  if (post && !post.deleted) offered.push('DELETE');
  if (person.avatar) offered.push('REMOVE_AVATAR');
  if (person.header) offered.push('REMOVE_HEADER');
  offered.push(person.limited ? 'UNLIMIT' : 'LIMIT');
  if (person.viewerMayChangeSuspension) offered.push(person.suspended ? 'RESTORE' : 'SUSPEND');
  return offered;
}
