import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { HandleField } from '../../../ui/handle-field.tsx';
import { isViewer } from '../../model/viewer.ts';
import { navigate } from '../../navigation/router.ts';
import { Query } from '../../components/query.tsx';
import { casePath, role } from '../../identity/roles/role.ts';
import { UserSummary } from '../evidence/evidence.tsx';
import { staffQuery } from './operations.generated.ts';

export function Staff() {
  return (
    <Query query={staffQuery} forbidden={t('moderation.forbidden')}>
      {({ moderation: { staff } }) => (
        <>
          <Form submit={t('moderation.lookUp')} onSubmit={async ({ handle = '' }) => navigate(casePath(handle.trim()))}>
            <HandleField autocomplete="off" hint={t('moderation.lookUpHint')} />
          </Form>
          <h2>{t('moderation.staff')}</h2>
          {role.value === 'OPERATOR' && <p class="mod-meta">{t('moderation.staffHint')}</p>}
          {staff.map((person) => (
            <a key={person.handle} class="card" href={siteUrl(isViewer(person.handle) ? '/standing' : casePath(person.handle))}>
              <UserSummary person={person} />
            </a>
          ))}
        </>
      )}
    </Query>
  );
}
