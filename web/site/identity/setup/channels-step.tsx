import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { mutate, mutateOnce } from '../../model/mutate.ts';
import { createFirstChannelMutation, makeFirstChannelDefaultMutation, setupChannelsQuery } from './operations.generated.ts';
import { goToStep } from './progress.ts';
import { Step } from './step.tsx';

const suggestions = [
  { posting: 'MANAGERS', label: t('firstChannels.newsLabel'), name: t('firstChannels.news') },
  { posting: 'MEMBERS', label: t('firstChannels.generalLabel'), name: t('firstChannels.general') },
] as const;

export async function needsFirstChannels(): Promise<boolean> {
  const { mayCreateChannels, channels } = await execute(setupChannelsQuery);
  return mayCreateChannels && channels.edges.length === 0;
}

/** Only a small community gets this step, so it shares the number of the previous one. */
export function ChannelsStep() {
  const save = async (entered: FormValues) => {
    for (const { posting } of suggestions) {
      const name = entered[posting]?.trim();
      if (!name) continue;
      const { channel } = await mutate(createFirstChannelMutation, { name, access: 'OPEN', posting });
      await mutateOnce(makeFirstChannelDefaultMutation, { id: channel!.id });
    }
    // Back must not offer the channels again.
    goToStep('invite', { replace: true });
  };
  return (
    <Step number={3} title={t('firstChannels.title')} hint={t('firstChannels.hint')} previous="access">
      <Form isGuarded={false} submit={t('firstChannels.create')} onSubmit={save}>
        {suggestions.map(({ posting, label, name }) => (
          <label key={posting} class="field">
            <span>{label}</span>
            <input class="input" name={posting} dir="auto" autocomplete="off" defaultValue={name} />
          </label>
        ))}
      </Form>
      <button class="button" type="button" onClick={() => goToStep('invite', { replace: true })}>
        {t('common.notNow')}
      </button>
    </Step>
  );
}
