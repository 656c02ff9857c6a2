import { t } from '../../../base/texts.ts';
import { Query } from '../../components/query.tsx';
import { headlines } from './entry.tsx';
import { revertPreviewQuery } from './operations.generated.ts';

/** The log's "Member admitted" would read as the members whom the manager let in. */
const previewHeadlines = { ...headlines, MEMBER_ADMITTED: 'channelLog.previewReturning' } as const;

interface RevertPreviewProps {
  readonly id: string;
  readonly manager: string;
  readonly since: string;
  readonly includeAdmissions: boolean;
}

/** Lists what an undo would change, and whom it affects. */
export function RevertPreview(variables: RevertPreviewProps) {
  return (
    <div aria-live="polite">
      <Query key={JSON.stringify(variables)} query={revertPreviewQuery} variables={variables}>
        {({ channel }) => {
          const { changes = [], isComplete = true } = channel?.revertPreview ?? {};
          return (
            <>
              <b>{changes.length > 0 ? t('channelLog.preview') : t('channelLog.previewEmpty')}</b>
              <ul>
                {changes.map(({ action, count, users }) => (
                  <li key={action}>
                    {t(previewHeadlines[action])} ({count}){' '}
                    <bdi translate={false}>{users.map(({ handle }) => `@${handle}`).join(', ')}</bdi>
                  </li>
                ))}
              </ul>
              {!isComplete && <p class="removal-note">{t('channelLog.previewIncomplete')}</p>}
            </>
          );
        }}
      </Query>
    </div>
  );
}
