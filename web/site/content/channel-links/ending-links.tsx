import { t } from '../../../base/texts.ts';
import { Query } from '../../components/query.tsx';
import { channelLinksQuery } from './operations.generated.ts';

/** Belongs in every form that ends a manager's role, because their links end with it. */
export function EndingLinks({ channelId, handle }: { readonly channelId: string; readonly handle: string }) {
  return (
    <Query query={channelLinksQuery} variables={{ id: channelId }}>
      {({ about, channel }) => {
        const ending = channel?.links.filter(({ createdBy, used, uses }) => createdBy?.handle === handle && used !== uses) ?? [];
        const admitsNewcomers = about.joining !== 'OPEN' && ending.some(({ signUpsLeft }) => signUpsLeft > 0);
        return (
          <>
            {ending.length > 0 && <p>{t('channelLinks.ending', { count: ending.length })}</p>}
            {admitsNewcomers && <p>{t('channelLinks.endingSignUp')}</p>}
          </>
        );
      }}
    </Query>
  );
}
