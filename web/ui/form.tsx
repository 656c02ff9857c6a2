import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { createSubmitter } from '../base/submission.ts';
import { explainProblem, refuseTooLong } from './form-problem.ts';
import { findTooLong, hideLengths, showLength } from './length-counter.ts';
import { useUnsavedChanges } from './unsaved-changes.tsx';
import './form.css';

/** The values of a form's fields, by name. */
export type FormValues = Readonly<Record<string, string>>;

interface FormProps {
  /** The label of the submit button. */
  readonly submit: string;
  /** The style of the submit button. */
  readonly kind?: 'main' | 'danger' | '';
  /** False for a login form, and for a form that stores its own draft. */
  readonly isGuarded?: boolean;
  /** If this rejects, the error's message appears below the fields. If it resolves to `'unsaved'`, the fields keep their values. */
  readonly onSubmit: (entered: FormValues) => Promise<void | 'unsaved'>;
  readonly children: ComponentChildren;
}

/** A form that prevents double submission, and keeps its input until it is saved or the user agrees to discard it. */
export function Form({ submit, kind = 'main', isGuarded = true, onSubmit, children }: FormProps) {
  const ref = useRef<HTMLFormElement>(null);
  const save = useUnsavedChanges(ref);
  const [runSubmission] = useState(createSubmitter);
  const [problem, setProblem] = useState('');
  const [isBusy, setBusy] = useState(false);
  const run = async (event: SubmitEvent) => {
    event.preventDefault();
    if (isBusy) return;
    const form = event.currentTarget as HTMLFormElement;
    setBusy(true);
    setProblem('');
    try {
      const tooLong = findTooLong(form);
      if (tooLong) await refuseTooLong(tooLong);
      const entered = Object.fromEntries(new FormData(form)) as FormValues;
      if (await save(async () => (await runSubmission(() => onSubmit(entered))) !== 'unsaved')) form.reset();
    } catch (error) {
      setProblem(explainProblem(error as Error, form));
    }
    setBusy(false);
  };
  return (
    <form
      class="form"
      ref={ref}
      data-unguarded={isGuarded ? undefined : true}
      aria-busy={isBusy}
      onInput={({ target }) => showLength(target as HTMLInputElement)}
      onReset={({ currentTarget }) => hideLengths(currentTarget)}
      onSubmit={(event) => void run(event)}
    >
      {children}
      <p class="error" role="alert">
        {problem}
      </p>
      <button class={`button ${kind}`} type="submit" aria-disabled={isBusy}>
        {submit}
      </button>
    </form>
  );
}
