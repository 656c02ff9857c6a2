import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ask } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import { Flying } from '../../parts/flying.tsx';

interface AskedProps<Data> {
  readonly query: string;
  readonly variables?: object;
  readonly children: (data: Data, askAgain: () => void) => ComponentChildren;
}

/** Shows the answer to a query once it is there, or why there is none. */
export function Asked<Data extends object>({ query, variables, children }: AskedProps<Data>) {
  const [answer, setAnswer] = useState<Data | Error>();
  const [round, setRound] = useState(0);
  const askAgain = () => setRound((before) => before + 1);
  useEffect(() => {
    const left = new AbortController();
    void ask<Data>(query, variables, left.signal).then(setAnswer, (error: Error) => left.signal.aborted || setAnswer(error));
    return () => left.abort();
  }, [round]);
  if (answer === undefined) return <Flying />;
  if (!(answer instanceof Error)) return <>{children(answer, askAgain)}</>;
  return (
    <div class="list-end" role="alert">
      <p>{answer.message}</p>
      <button class="button" type="button" onClick={askAgain}>
        {t('Try again')}
      </button>
    </div>
  );
}
