import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Empty } from '../../components/empty.tsx';
import { Query } from '../../components/query.tsx';
import { RecordEntry, RemovalOf } from './entry.tsx';
import { recordQuery } from './operations.generated.ts';

const recordPageSize = 30;

export function RecordPage({ after }: { readonly after?: string }) {
  const [showsOlder, setShowsOlder] = useState(false);
  return (
    <Query query={recordQuery} forbidden={t('moderation.forbidden')} variables={{ first: recordPageSize, after }}>
      {({ moderation: { record } }) => (
        <>
          {record.length === 0 && !after && <Empty title={t('common.empty')} />}
          {record.map((entry) => (
            <RecordEntry key={entry.id} entry={entry} where="record">
              <RemovalOf entry={entry} />
            </RecordEntry>
          ))}
          {showsOlder && <RecordPage after={record.at(-1)!.id} />}
          {!showsOlder && record.length === recordPageSize && (
            <button class="button" type="button" onClick={() => setShowsOlder(true)}>
              {t('common.olderEntries')}
            </button>
          )}
        </>
      )}
    </Query>
  );
}
