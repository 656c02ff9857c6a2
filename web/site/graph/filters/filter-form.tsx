import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { changePreferences, type Filter } from './preferences.ts';
import { DurationField, parseDurationField } from '../blocks/duration-field.tsx';
import { describeExpiry } from '../blocks/expiry.ts';
import {
  updateFilterMutation,
  deleteFilterMutation,
  createFilterMutation,
  type FilterKeywordInput,
  type FilterContext,
  type FilterAction,
} from './operations.generated.ts';
import { asksBeforeDiscarding } from '../../../base/unsaved.ts';

export const actionLabels = (): Record<Filter['action'], string> => ({
  WARN: t('filters.warn'),
  BLUR: t('filters.blur'),
  HIDE: t('filters.hide'),
});

export const contextLabels = (): Record<FilterContext, string> => ({
  HOME: t('filters.inHome'),
  NOTIFICATIONS: t('notifications.title'),
  PUBLIC: t('filters.inPublic'),
  THREAD: t('filters.inThreads'),
  ACCOUNT: t('filters.inProfiles'),
});

/** A keyword has no id until it is saved. */
type Keyword = FilterKeywordInput & { readonly wholeWord: boolean };

const blankKeyword: Keyword = { keyword: '', wholeWord: true };

export function FilterForm({ filter, onClose }: { readonly filter: Filter | undefined; readonly onClose: () => void }) {
  const [keywords, setKeywords] = useState<readonly Keyword[]>(filter?.keywords.length ? filter.keywords : [blankKeyword]);
  const title = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => title.current?.focus(), []);
  const discardThen = (proceed: () => void) => asksBeforeDiscarding(proceed, title.current!.form!) || proceed();
  const remove = (id: string) =>
    changePreferences(deleteFilterMutation, { id }).then(onClose, ({ message }: ApiError) => showToast(message));
  return (
    <>
      <Form submit={t('common.save')} onSubmit={(entered) => save(filter, entered, keywords).then(onClose)}>
        <label class="field">
          <span>{t('filters.name')}</span>
          <input ref={title} class="input" name="title" dir="auto" autocomplete="off" defaultValue={filter?.title ?? ''} required />
        </label>
        <Keywords keywords={keywords} onChange={setKeywords} />
        <fieldset>
          <legend>{t('filters.action')}</legend>
          {Object.entries(actionLabels()).map(([action, label]) => (
            <label class="check" key={action}>
              <input type="radio" name="filterAction" value={action} defaultChecked={action === (filter?.action ?? 'WARN')} />
              {label}
            </label>
          ))}
        </fieldset>
        <fieldset>
          <legend>{t('filters.contexts')}</legend>
          {Object.entries(contextLabels()).map(([context, label]) => (
            <label class="check" key={context}>
              <input type="checkbox" name={context} defaultChecked={filter?.contexts.includes(context as FilterContext) ?? true} />
              {label}
            </label>
          ))}
        </fieldset>
        <DurationField current={filter?.expiresAt ? describeExpiry(filter.expiresAt) : undefined} />
      </Form>
      <div class="filter-buttons">
        <button class="button" type="button" onClick={() => discardThen(onClose)}>
          {t('common.cancel')}
        </button>
        {filter && (
          <button class="button danger" type="button" onClick={() => discardThen(() => void remove(filter.id))}>
            {t('filters.delete')}
          </button>
        )}
      </div>
    </>
  );
}

function Keywords({ keywords, onChange }: { readonly keywords: readonly Keyword[]; readonly onChange: (keywords: Keyword[]) => void }) {
  const set = (index: number, fields: Partial<Keyword>) =>
    onChange(keywords.map((each, at) => (at === index ? { ...each, ...fields } : each)));
  return (
    <fieldset>
      <legend>{t('filters.keywords')}</legend>
      {keywords.map(({ keyword, wholeWord }, index) => (
        <div class="filter-keyword" key={index}>
          <input
            class="input"
            dir="auto"
            autocapitalize="none"
            aria-label={t('filters.keyword', { number: index + 1 })}
            value={keyword}
            onInput={(event) => set(index, { keyword: event.currentTarget.value })}
          />
          <label class="check">
            <input type="checkbox" checked={wholeWord} onChange={(event) => set(index, { wholeWord: event.currentTarget.checked })} />
            {t('filters.wholeWord')}
          </label>
          <button
            class="round-button"
            type="button"
            aria-label={t('common.actionOn', { action: t('common.remove'), name: keyword })}
            onClick={() => onChange(keywords.filter((_, at) => at !== index))}
          >
            <Icon name="close" />
          </button>
        </div>
      ))}
      <button class="button small" type="button" onClick={() => onChange([...keywords, blankKeyword])}>
        {t('filters.addKeyword')}
      </button>
    </fieldset>
  );
}

/** Sends only what was changed in this form, so that changes made in an app in the meantime are kept. */
function save(before: Filter | undefined, entered: FormValues, rows: readonly Keyword[]): Promise<void> {
  const { title = '', filterAction, seconds } = entered;
  const action: FilterAction = filterAction === 'HIDE' || filterAction === 'BLUR' ? filterAction : 'WARN';
  const contexts = (Object.keys(contextLabels()) as FilterContext[]).filter((context) => entered[context]);
  const keywords = rows.filter(({ keyword }) => keyword.trim() !== '');
  const input = {
    ...(title !== before?.title && { title }),
    ...(action !== before?.action && { action }),
    ...(contexts.join() !== before?.contexts.join() && { contexts }),
    ...(seconds !== (before?.expiresAt ? 'keep' : '') && { seconds: parseDurationField(entered) }),
    keywords: keywords.filter((keyword) => !before?.keywords.some((saved) => saved === keyword)),
  };
  if (before === undefined) return changePreferences(createFilterMutation, { ...input, title });
  const removeKeywordIds = before.keywords.map(({ id }) => id).filter((id) => !keywords.some((kept) => kept.id === id));
  return changePreferences(updateFilterMutation, { ...input, id: before.id, removeKeywordIds });
}
