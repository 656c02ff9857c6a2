import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { Query } from '../../components/query.tsx';
import { draftOf, saveDraft } from '../../model/drafts.ts';
import { mutate } from '../../model/mutate.ts';
import { cachedPost } from '../../model/posts.ts';
import { changePost } from '../edits/changes.ts';
import type { PostDialogProps } from '../posts/open-dialog.ts';
import {
  defaultQuotePolicyQuery,
  setDefaultQuotePolicyMutation,
  setQuotePolicyMutation,
  type QuotePolicy,
} from './operations.generated.ts';

const choices = Object.entries({
  EVERYBODY: t('quotePolicy.everybody'),
  FOLLOWERS: t('quotePolicy.followers'),
  NOBODY: t('quotePolicy.nobody'),
} satisfies Record<QuotePolicy, string>);

/** A field of the composer's audience control. Until the author chooses, the server applies their default. */
export function QuotePolicyField({ draftKey }: { readonly draftKey: string }) {
  const { quotePolicy } = draftOf(draftKey);
  return (
    <Query query={defaultQuotePolicyQuery}>
      {({ defaultQuotePolicy }) => (
        <label class="audience-field">
          {t('quotePolicy.title')}
          <select
            class="pill-select"
            value={quotePolicy ?? defaultQuotePolicy}
            onChange={(event) => saveDraft(draftKey, { quotePolicy: event.currentTarget.value as QuotePolicy })}
          >
            {choices.map(([value, text]) => (
              <option key={value} value={value}>
                {text}
              </option>
            ))}
          </select>
        </label>
      )}
    </Query>
  );
}

export function QuotePolicyDialog({ id, onClose }: PostDialogProps) {
  const save = ({ policy }: FormValues) => changePost(setQuotePolicyMutation, { id, policy: policy as QuotePolicy }).then(onClose);
  return (
    <Dialog title={t('quotePolicy.title')} onClose={onClose}>
      <Form submit={t('common.save')} onSubmit={save}>
        <PolicyChoices current={cachedPost(id).value?.quotePolicy} />
        <p>{t('quotePolicy.existingRemain')}</p>
      </Form>
    </Dialog>
  );
}

export function QuotePolicySettings() {
  return (
    <section>
      <h2>{t('quotePolicy.title')}</h2>
      <p>{t('quotePolicy.defaultHint')}</p>
      <Query query={defaultQuotePolicyQuery}>
        {({ defaultQuotePolicy }) => (
          <Form submit={t('common.save')} onSubmit={saveDefault}>
            <PolicyChoices current={defaultQuotePolicy} />
          </Form>
        )}
      </Query>
    </section>
  );
}

async function saveDefault({ policy }: FormValues): Promise<void> {
  await mutate(setDefaultQuotePolicyMutation, { policy: policy as QuotePolicy });
  showToast(t('common.saved'));
}

function PolicyChoices({ current }: { readonly current: QuotePolicy | undefined }) {
  return (
    <div role="radiogroup" aria-label={t('quotePolicy.title')}>
      {choices.map(([value, text]) => (
        <label key={value} class="check">
          <input type="radio" name="policy" value={value} defaultChecked={value === current} />
          {text}
        </label>
      ))}
    </div>
  );
}
