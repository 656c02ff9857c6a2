import { useId, useRef, useState } from 'preact/hooks';
import { languageNames } from '../../../../src/i18n/text.ts';
import { parseEmoji } from '../../../../src/text/emoji.ts';
import { graphemesOf } from '../../../../src/text/graphemes.ts';
import { ApiError, execute } from '../../../base/api.ts';
import { language, t } from '../../../base/texts.ts';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { navigate } from '../../navigation/router.ts';
import { Empty } from '../../components/empty.tsx';
import { Contact, Paragraph, Rules } from './about.tsx';
import { LinkPreviewsSetting } from './link-previews.tsx';
import { ChannelCreatorsSetting } from './channel-creators.tsx';
import { AppearanceFields } from './appearance-fields.tsx';
import { Query } from '../../components/query.tsx';
import { identity, mediaPerPost, reactionEmojis, postLength } from '../../../base/site.ts';
import {
  describeSiteMutation,
  setMediaPerPostMutation,
  setPostLengthMutation,
  setReactionEmojisMutation,
  aboutQuery,
  type About,
} from './operations.generated.ts';
import { mutateOnce } from '../../model/mutate.ts';
import { formLimits } from '../../../ui/form-limits.ts';
import { NumberField } from '../../../ui/number-field.tsx';
import { HandleChangesSetting } from './handle-changes.tsx';

export function EditSite() {
  return (
    <>
      <PageHeader title={t('about.edit')} hasBack />
      <Query query={aboutQuery}>
        {({ about, viewerRole }) =>
          viewerRole === 'OPERATOR' ? <Editor about={about} /> : <Empty title={t('page.unavailable')} text={t('about.operatorsOnly')} />
        }
      </Query>
    </>
  );
}

/** An emoji keyboard inserts no spaces. A word stays whole, so that the error can name it. */
const splitEmojis = (text: string): string[] =>
  text.split(/[\s,]+/).flatMap((part) => (/\p{L}/u.test(part) ? part : Array.from(graphemesOf(part), ({ segment }) => segment)));

function Editor({ about }: { readonly about: About }) {
  /** A version that another operator saved concurrently. It is shown below the form, which keeps its input. */
  const [newer, setNewer] = useState<About>();
  const [chosen, choose] = useState(about.version === 0 ? language : about.language);
  const savedEmojis = useRef(about.reactionEmojis.join(' '));
  const saveEmojis = async (text: string) => {
    if (text === savedEmojis.current) return;
    reactionEmojis.value = (await mutateOnce(setReactionEmojisMutation, { emojis: splitEmojis(text) })).about.reactionEmojis;
    savedEmojis.current = text;
  };
  const save = async ({ name = '', description = '', rules = '', contact = '', privacy = '', emojis = '', length, count }: FormValues) => {
    // Whatever the server may refuse goes first, so that a rejected form saves nothing.
    const entries = splitEmojis(emojis);
    if (entries.length >= formLimits.reactionEmojisMax || !entries.every((entry) => parseEmoji(entry))) await saveEmojis(emojis);
    // Strip the numbers and bullets of pasted lists.
    const lines = rules.split('\n').map((line) => line.replace(/^\s*(?:\d+[.)]|[-*•])\s+/, ''));
    const input = { name, description, contact, privacy, language: chosen, rules: lines, version: (newer ?? about).version };
    const { result } = await execute(describeSiteMutation, { input });
    const [userError] = result.userErrors;
    identity.value = result.about;
    if (userError) {
      setNewer(result.about);
      throw new ApiError(userError, userError.code);
    }
    await saveEmojis(emojis);
    if (Number(length) !== about.postLength) await mutateOnce(setPostLengthMutation, { length: Number(length) });
    postLength.value = Number(length);
    if (Number(count) !== about.mediaPerPost) await mutateOnce(setMediaPerPostMutation, { count: Number(count) });
    mediaPerPost.value = Number(count);
    navigate('/about');
  };
  return (
    <div class="about">
      <AppearanceFields />
      <Form submit={t('common.save')} onSubmit={save}>
        <label class="field">
          <span>{t('common.name')}</span>
          <input
            class="input"
            name="name"
            data-length-max={formLimits.siteNameLengthMax}
            dir="auto"
            autocomplete="off"
            required

            defaultValue={about.name}
          />
        </label>
        <Field
          name="description"
          data-length-max={formLimits.siteTextLengthMax}
          label={t('about.description')}
          hint={t('about.descriptionHint')}
          rows={3}

          defaultValue={about.description}
        />
        <Field name="rules" label={t('about.rules')} hint={t('about.rulesHint')} rows={6} defaultValue={about.rules.join('\n')} />
        <Field
          name="contact"
          data-length-max={formLimits.siteTextLengthMax}
          label={t('about.contact')}
          hint={t('about.contactHint')}

          defaultValue={about.contact}
        />
        <Field
          name="privacy"
          data-length-max={formLimits.sitePrivacyLengthMax}
          label={t('privacy.title')}
          hint={t('about.privacyHint')}
          rows={6}

          defaultValue={about.privacy}
        />
        <NumberField name="length" label={t('about.postLength')} max={formLimits.postLengthSettingMax} defaultValue={about.postLength} />
        <NumberField
          name="count"
          label={t('about.mediaPerPost')}
          max={formLimits.mediaPerPostSettingMax}
          defaultValue={about.mediaPerPost}
        />
        <Field name="emojis" label={t('reactions.title')} hint={t('reactions.settingHint')} defaultValue={about.reactionEmojis.join(' ')} />
        <label class="field">
          <span>{t('about.defaultLanguage')}</span>
          <select class="input" name="language" value={chosen} onChange={(event) => choose(event.currentTarget.value)}>
            {Object.entries(languageNames).map(([tag, name]) => (
              <option key={tag} value={tag} lang={tag}>
                {name}
              </option>
            ))}
          </select>
        </label>
      </Form>
      {newer && (
        <div class="about card">
          <h2 dir="auto">{newer.name}</h2>
          <Paragraph text={newer.description} />
          <Rules rules={newer.rules} />
          <Contact contact={newer.contact} />
          <Paragraph text={newer.privacy} />
        </div>
      )}
      <ChannelCreatorsSetting />
      <LinkPreviewsSetting />
      <HandleChangesSetting />
    </div>
  );
}

interface FieldProps {
  readonly name: string;
  readonly label: string;
  readonly hint: string;
  readonly defaultValue: string;
  readonly 'data-length-max'?: number;
  /** Omit for a single-line input. */
  readonly rows?: number;
}

function Field({ label, hint, rows, ...attributes }: FieldProps) {
  const id = useId();
  const shared = { ...attributes, id, class: 'input', dir: 'auto', 'aria-describedby': `${id}-hint` } as const;
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {rows ? <textarea {...shared} rows={rows} /> : <input {...shared} />}
      <small id={`${id}-hint`}>{hint}</small>
    </div>
  );
}
