import { execute } from '../../../base/api.ts';
import { identity, site } from '../../../base/site.ts';
import { language, t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { Query } from '../../components/query.tsx';
import { AppearanceFields } from '../../instance/about/appearance-fields.tsx';
import { aboutQuery, describeSiteMutation, type About } from '../../instance/about/operations.generated.ts';
import { mutateOnce } from '../../model/mutate.ts';
import { navigate } from '../../navigation/router.ts';
import { goToStep, progress, updateProgress } from './progress.ts';
import { Step } from './step.tsx';
import { formLimits } from '../../../ui/form-limits.ts';

export function SiteStep() {
  return (
    <Step number={2} title={t('setup.siteTitle')} hint={t('setup.siteHint')}>
      <Query query={aboutQuery}>{({ about }) => <SiteForm about={about} />}</Query>
    </Step>
  );
}

function SiteForm({ about }: { readonly about: About }) {
  const { draft } = progress.value;
  const { name = about.version === 0 ? '' : about.name, description = about.description, contact = about.contact } = draft ?? {};
  const onInput = ({ currentTarget }: { readonly currentTarget: HTMLInputElement | HTMLTextAreaElement }) =>
    updateProgress({ draft: { ...draft, [currentTarget.name]: currentTarget.value } });
  return (
    <Form isGuarded={false} submit={t('common.continue')} onSubmit={() => save(name, description, contact)}>
      <label class="field">
        <span>{t('common.name')}</span>
        <input
          class="input"
          name="name"
          data-length-max={formLimits.siteNameLengthMax}
          dir="auto"
          autocomplete="off"
          required
          value={name}
          onInput={onInput}
        />
      </label>
      <label class="field">
        <span>{t('about.description')}</span>
        <textarea
          class="input"
          name="description"
          data-length-max={formLimits.siteTextLengthMax}
          dir="auto"
          rows={3}
          value={description}
          onInput={onInput}
        />
      </label>
      <label class="field">
        <span>{t('about.contact')}</span>
        <input class="input" name="contact" data-length-max={formLimits.siteTextLengthMax} dir="auto" value={contact} onInput={onInput} />
        <small>{t('about.contactHint')}</small>
      </label>
      <AppearanceFields />
    </Form>
  );
}

async function save(name: string, description: string, contact: string): Promise<void> {
  // The mutation replaces all fields, so those that this form lacks must be current.
  const { about } = await execute(aboutQuery);
  const { rules, privacy, version } = about;
  const input = { name, description, rules, contact, privacy, version, language: version === 0 ? language : about.language };
  identity.value = (await mutateOnce(describeSiteMutation, { input })).about;
  updateProgress({ draft: undefined });
  if (site.isBackendOnly) navigate('/moderation');
  else goToStep('access');
}
