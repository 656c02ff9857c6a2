import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { execute, type ApiError } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import { Spinner } from '../../ui/spinner.tsx';
import { Empty } from './empty.tsx';
import type { WithVariables, Operation } from '../../base/operation.ts';

export type Reload = () => Promise<void>;

type QueryProps<Data, Variables> = WithVariables<NoInfer<Variables>> & {
  readonly query: Operation<Data, Variables>;
  /** Replaces the server's message for a FORBIDDEN error. */
  readonly forbidden?: string;
  readonly children: (data: Data, reload: Reload) => ComponentChildren;
};

/** Renders a query's result or error. The previous result stays mounted during a reload, which preserves form input. */
export function Query<Data, Variables>({ query, variables, forbidden, children }: QueryProps<Data, Variables>) {
  const [{ data, problem }, setResult] = useState<{ data?: Data; problem?: ApiError }>({});
  const reload = () =>
    execute(query, variables!).then(
      (next) => setResult({ data: next }),
      (error: ApiError) => setResult((before) => ({ ...before, problem: error })),
    );
  useEffect(() => void reload(), []);
  if (forbidden && problem?.code === 'FORBIDDEN') return <Empty title={forbidden} />;
  if (data === undefined && problem === undefined) return <Spinner />;
  return (
    <>
      {problem && (
        <div class="list-end" role="alert">
          <p>{problem.message}</p>
          <button class="button" type="button" onClick={() => void reload()}>
            {t('common.retry')}
          </button>
        </div>
      )}
      {data !== undefined && children(data, reload)}
    </>
  );
}
