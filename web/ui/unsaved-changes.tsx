import type { RefObject } from 'preact';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import { t } from '../base/texts.ts';
import { rescuedTexts, setDiscardGuard } from '../base/unsaved.ts';
import { isGuarded, snapshotOf, textsOf } from './form-fields.ts';
import { showDialog } from './show-dialog.tsx';
import './form.css';

// A form's changes end in one of three ways: the user saves them, the user agrees to discard them, or the form disappears for another
// reason, such as an expired session. In the last case, its text goes to `rescuedTexts`.

interface Tracked {
  /** The content before the user's first change. It is read that late because fields may still be loading when the form appears. */
  before?: { readonly snapshot: string; readonly texts: readonly string[] } | undefined;
  /** Set while the form is being submitted. Resolves to whether it was saved. */
  saving?: Promise<boolean> | undefined;
}

const forms = new Map<HTMLFormElement, Tracked>();

/**
 * Protects a form's changes. Submit through the returned function, whose `save` resolves to false if the changes are still unsaved. The
 * form may close or navigate while it is being saved.
 */
export function useUnsavedChanges(ref: RefObject<HTMLFormElement | null>): (save: () => Promise<boolean>) => Promise<boolean> {
  const tracked = useMemo((): Tracked => ({}), []);
  useLayoutEffect(() => track(ref.current!, tracked), []);
  return async (save) => {
    let settle!: (isSaved: boolean) => void;
    tracked.saving = new Promise((resolve) => (settle = resolve));
    let isSaved = false;
    try {
      return (isSaved = await save());
    } finally {
      if (isSaved) tracked.before = undefined;
      tracked.saving = undefined;
      settle(isSaved);
    }
  };
}

function track(form: HTMLFormElement, tracked: Tracked): () => void {
  const remember = () => (tracked.before ??= { snapshot: snapshotOf(form), texts: textsOf(form) });
  for (const type of ['pointerdown', 'click', 'keydown', 'beforeinput', 'paste']) form.addEventListener(type, remember, true);
  // Autofill changes a field without any earlier event.
  form.addEventListener('input', ({ target }) => isGuarded(target as Element) && (tracked.before ??= { snapshot: '', texts: [] }), true);
  forms.set(form, tracked);
  addEventListener('beforeunload', askBeforeUnloading);
  return () => {
    forms.delete(form);
    void rescue(form, tracked);
  };
}

async function rescue(form: HTMLFormElement, { before, saving }: Tracked): Promise<void> {
  const typed = before ? textsOf(form).filter((text) => !before.texts.includes(text)) : [];
  if (!(await saving) && typed.length > 0) rescuedTexts.value = [...rescuedTexts.peek(), ...typed];
}

function changedForms(within: Node): Tracked[] {
  return [...forms].flatMap(([form, tracked]) =>
    within.contains(form) && tracked.before && tracked.before.snapshot !== snapshotOf(form) ? tracked : [],
  );
}

function askBeforeUnloading(event: BeforeUnloadEvent): void {
  if (changedForms(document).length === 0 && rescuedTexts.peek().length === 0) return;
  event.preventDefault();
  // oxlint-disable-next-line typescript/no-deprecated -- Chrome before version 119 ignores `preventDefault`
  event.returnValue = true;
}

let isAsking = false;

setDiscardGuard((proceed, within) => {
  const changed = changedForms(within).filter(({ saving }) => !saving);
  if (changed.length > 0 && !isAsking) void ask(changed, proceed);
  return changed.length > 0;
});

/** Safari suppresses the browser's own `confirm` after Back, so the question is a dialog of the site. */
async function ask(changed: readonly Tracked[], proceed: () => void): Promise<void> {
  isAsking = true;
  const discards = await showDialog(t('unsaved.title'), (discard, keep) => (
    <div class="form">
      <p>{t('unsaved.hint')}</p>
      <div class="form-buttons">
        <button class="button main" type="button" autofocus onClick={keep}>
          {t('unsaved.keep')}
        </button>
        <button class="button danger" type="button" onClick={discard}>
          {t('unsaved.discard')}
        </button>
      </div>
    </div>
  ));
  isAsking = false;
  if (!discards) return;
  for (const tracked of changed) tracked.before = undefined;
  proceed();
}
