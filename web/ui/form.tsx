import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { ApiError } from '../base/api.ts';
import { locale, t } from '../base/texts.ts';
import './form.css';

/** The values of a form's fields, by name. */
export type FormValues = Readonly<Record<string, string>>;

interface FormProps {
  /** What its button says. */
  readonly submit: string;
  /** Looks of the button. */
  readonly kind?: 'main' | 'danger' | '';
  /** Gets what was entered, by the names of the fields. Why it fails is told below them. */
  readonly onSubmit: (entered: FormValues) => Promise<void>;
  readonly children: ComponentChildren;
}

/** Is sent once, however often one presses, and keeps what was entered until that was taken. */
export function Form({ submit, kind = 'main', onSubmit, children }: FormProps) {
  const [problem, setProblem] = useState('');
  const [isBusy, setBusy] = useState(false);
  const run = async (event: SubmitEvent) => {
    event.preventDefault();
    if (isBusy) return;
    const form = event.currentTarget as HTMLFormElement;
    setBusy(true);
    setProblem('');
    try {
      await onSubmit(Object.fromEntries(new FormData(form)) as Record<string, string>);
      form.reset();
    } catch (error) {
      setProblem(sentenceOf(error as ApiError));
    }
    setBusy(false);
  };
  return (
    <form class="form" aria-busy={isBusy} onSubmit={(event) => void run(event)}>
      {children}
      <p class="wrong" role="alert">
        {problem}
      </p>
      <button class={`button ${kind}`} type="submit" aria-disabled={isBusy}>
        {submit}
      </button>
    </form>
  );
}

const soon = new Intl.RelativeTimeFormat(locale);

function sentenceOf({ message, messageId, retryAfterMs = 0 }: ApiError): string {
  const minutes = Math.ceil(retryAfterMs / 60_000);
  // Other rate limits have messages that name their cause.
  return messageId === 'error.tooManyAttempts' && minutes > 0
    ? t('common.tooManyAttemptsUntil', { when: soon.format(minutes, 'minute') })
    : message;
}
