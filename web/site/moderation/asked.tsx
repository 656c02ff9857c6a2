import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ask } from '../../base/api.ts';
import type { ApiError } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import { Flying } from '../../parts/flying.tsx';
import { Empty } from '../views/empty.tsx';

export type Reload = () => Promise<void>;

interface AskedProps<Data> {
  readonly query: string;
  readonly variables?: object;
  readonly children: (data: Data, reload: Reload) => ComponentChildren;
}

/** Shows the answer to a query. It stays while the next one is on its way, and with it what was typed. */
export function Asked<Data>({ query, variables, children }: AskedProps<Data>) {
  const [data, setData] = useState<Data>();
  const [problem, setProblem] = useState<ApiError>();
  const reload = () => ask<Data>(query, variables).then(setData, setProblem);
  useEffect(() => void reload(), []);
  if (problem?.code === 'FORBIDDEN') return <Empty title={t('This page is for moderators')} />;
  if (data !== undefined) return <>{children(data, reload)}</>;
  if (problem === undefined) return <Flying />;
  return (
    <Empty title={problem.message}>
      <button class="button" type="button" onClick={() => void reload()}>
        {t('Try again')}
      </button>
    </Empty>
  );
}
