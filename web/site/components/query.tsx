import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ask } from '../../base/api.ts';
import type { ApiError } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import { Flying } from '../../ui/spinner.tsx';
import { Empty } from './empty.tsx';
import type { WithVariables, Operation } from '../../base/operation.ts';

export type Reload = () => Promise<void>;

type AskedProps<Data, Variables> = WithVariables<NoInfer<Variables>> & {
  readonly query: Operation<Data, Variables>;
  /** For who may not ask, in place of the server's sentence. */
  readonly forbidden?: string;
  readonly children: (data: Data, reload: Reload) => ComponentChildren;
};

/** Shows the answer to a query, or why there is none. It stays until the next one has come, and with it what was typed. */
export function Asked<Data, Variables>({ query, variables, forbidden, children }: AskedProps<Data, Variables>) {
  const [{ data, problem }, setAnswer] = useState<{ data?: Data; problem?: ApiError }>({});
  const reload = () =>
    ask(query, variables!).then(
      (next) => setAnswer({ data: next }),
      (error: ApiError) => setAnswer((before) => ({ ...before, problem: error })),
    );
  useEffect(() => void reload(), []);
  if (forbidden && problem?.code === 'FORBIDDEN') return <Empty title={forbidden} />;
  if (data === undefined && problem === undefined) return <Flying />;
  return (
    <>
      {problem && (
        <div class="list-end" role="alert">
          <p>{problem.message}</p>
          <button class="button" type="button" onClick={() => void reload()}>
            {t('Try again')}
          </button>
        </div>
      )}
      {data !== undefined && children(data, reload)}
    </>
  );
}
