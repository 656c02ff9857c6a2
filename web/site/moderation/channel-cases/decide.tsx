import { useState } from 'preact/hooks';
import { headlineOf } from '../../../../src/i18n/moderation.ts';
import { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { HandleField } from '../../../ui/handle-field.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { role } from '../../identity/roles/role.ts';
import { mutate } from '../../model/mutate.ts';
import { isViewer, viewer } from '../../model/viewer.ts';
import { navigate, route } from '../../navigation/router.ts';
import { RuleField } from '../decisions/decide.tsx';
import { MessageField } from '../evidence/text.tsx';
import { decideChannelMutation, type ChannelCase } from './operations.generated.ts';

const actions = {
  REPLACE_MANAGERS: { verb: 'channelCases.replaceManagers', effect: 'channelCases.replaceHint' },
  CLEAR_PROFILE: { verb: 'channelCases.clearProfile', effect: 'channelCases.clearHint' },
  SUSPEND: { verb: 'channels.suspend', effect: 'channels.suspendHint' },
  RESTORE: { verb: 'decisions.liftSuspension', effect: undefined },
  DELETE: { verb: 'channels.delete', effect: 'channels.deleteHint' },
} as const;

type Action = keyof typeof actions;

/** The decision form for a channel. Its submit button lists the selected actions. */
export function ChannelDecisionForm({ found, rules }: { readonly found: ChannelCase; readonly rules: readonly string[] }) {
  const { id, status, reports } = found;
  const [selected, setSelected] = useState<readonly Action[]>(route.peek().query.get('action') === 'DELETE' ? ['DELETE'] : []);
  const available: Action[] =
    status === 'DELETED' ? [] : ['REPLACE_MANAGERS', 'CLEAR_PROFILE', status === 'SUSPENDED' ? 'RESTORE' : 'SUSPEND', 'DELETE'];
  const measures = available.filter((action) => selected.includes(action));

  const decide = async ({ member, handle, rule, words }: FormValues) => {
    if (measures.length === 0 && reports.length === 0) throw new ApiError(t('decisions.chooseAction'), 'BAD_USER_INPUT');
    await mutate(decideChannelMutation, { id, measures, manager: handle ?? member, ...(measures.length > 0 && { rule, words }) });
    showToast(headlineOf({ kind: 'DECISION', channel: { measures } }, t));
    navigate('/moderation', { replace: true });
  };
  const toggle = (action: Action) => {
    // A deletion cannot be combined with another action.
    const others = selected.filter((other) => other !== action && other !== 'DELETE' && action !== 'DELETE');
    setSelected(selected.includes(action) ? others : [...others, action]);
  };
  const verbs = measures.map((action) => t(actions[action].verb));
  const effects = measures.flatMap((action) => actions[action].effect ?? []);
  return (
    <section class="card">
      <Form
        submit={verbs.join(' · ') || t(reports.length > 0 ? 'decisions.dismiss' : 'decisions.apply')}
        kind={measures.includes('DELETE') ? 'danger' : 'main'}
        onSubmit={decide}
      >
        <h2>{t('decisions.title')}</h2>
        <div class="mod-row" role="group" aria-label={t('decisions.title')}>
          {available.map((action) => (
            <label key={action} class="button mod-action">
              <input type="checkbox" checked={measures.includes(action)} onChange={() => toggle(action)} />
              {t(actions[action].verb)}
            </label>
          ))}
        </div>
        {effects.length > 0 && <p class="mod-meta">{effects.map((effect) => t(effect)).join(' ')}</p>}
        {measures.includes('REPLACE_MANAGERS') && <ManagerField {...found} />}
        {measures.length > 0 && <RuleField rules={rules} />}
        {/* The message stays mounted, so that it survives a change from one action to another. */}
        <div hidden={measures.length === 0}>
          <MessageField label={t('channelCases.message')} hint={t('channelCases.messageHint')} />
        </div>
      </Form>
    </section>
  );
}

/** No handle looks like this. */
const otherMember = '-';

function ManagerField({ access, candidates }: ChannelCase) {
  const [chosen, setChosen] = useState('');
  const others = candidates.filter(({ handle }) => !isViewer(handle));
  return (
    <>
      <label class="field">
        <span>{t('channelCases.newManager')}</span>
        <select class="input" name="member" required onChange={({ currentTarget }) => setChosen(currentTarget.value)}>
          <option value="" />
          {(access === 'OPEN' || (role.value === 'OPERATOR' && others.length < candidates.length)) && (
            <option value={viewer.value?.handle}>{t('channelCases.yourself')}</option>
          )}
          {others.map(({ handle, name }) => (
            <option key={handle} value={handle}>
              {`\u2068${name}\u2069 \u2066@${handle}\u2069`}
            </option>
          ))}
          <option value={otherMember}>{t('channelCases.otherMember')}</option>
        </select>
      </label>
      {chosen === otherMember && <HandleField hint={t('channels.appointHint')} autocomplete="off" />}
    </>
  );
}
