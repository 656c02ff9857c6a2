import { addressOfHandle } from '../../../../src/text/addresses.ts';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Empty } from '../../components/empty.tsx';
import { canResolve } from '../../model/resolve.ts';

/** Stands in for the profile of a remote account that this site has not stored. */
export function UnknownProfile({ handle }: { readonly handle: string }) {
  return (
    <Empty title={t('fediverse.unknownAccount')}>
      {canResolve(handle) && (
        <a class="button main" href={siteUrl(`/search?q=${encodeURIComponent(`@${addressOfHandle(handle)}`)}`)}>
          {t('fediverse.lookUp')}
        </a>
      )}
    </Empty>
  );
}
