import { useLayoutEffect, useMemo } from 'preact/hooks';
import { rich, t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { useTitle } from '../../components/page-header.tsx';
import { Query } from '../../components/query.tsx';
import { forgetViewer, formerViewer, viewer } from '../../model/viewer.ts';
import { route } from '../../navigation/router.ts';
import { AccessStep } from './access-step.tsx';
import { AccountStep } from './account-step.tsx';
import { ChannelsStep } from './channels-step.tsx';
import { InviteStep } from './invite-step.tsx';
import { setupQuery } from './operations.generated.ts';
import { progress, updateProgress } from './progress.ts';
import { RecoveryStep } from './recovery-step.tsx';
import { SiteStep } from './site-step.tsx';
import './setup.css';

const operatorSteps = new Map(
  Object.entries({ recovery: RecoveryStep, site: SiteStep, access: AccessStep, channels: ChannelsStep, invite: InviteStep }),
);

export function SetupPage() {
  const { key, query } = route.value;
  const token = useMemo(() => location.hash.slice(1) || (progress.peek().token ?? ''), [key]);
  useLayoutEffect(() => updateProgress({ token }), [token]);
  // This browser may have a session of an earlier site at the same URL, such as the demo. Nobody could log in to that account here.
  useLayoutEffect(() => {
    if (formerViewer.value) forgetViewer();
  }, [formerViewer.value]);
  const OperatorStep = operatorSteps.get(query.get('step') ?? '') ?? SiteStep;
  return (
    <div class="setup">
      <Query key={key} query={setupQuery} variables={{ token }}>
        {({ setupLink, viewerRole, sendsMail }) => {
          if (setupLink === 'VALID') return <AccountStep linkToken={token} sendsMail={sendsMail} />;
          return viewerRole === 'OPERATOR' ? <OperatorStep /> : <UnusableLink isUsed={setupLink === 'USED'} />;
        }}
      </Query>
    </div>
  );
}

function UnusableLink({ isUsed }: { readonly isUsed: boolean }) {
  useTitle(t('setup.title'));
  return (
    <>
      <h1>{t('setup.title')}</h1>
      <div class="registration-note" role="alert">
        <p>{isUsed ? t('error.setupLinkUsed') : t('error.setupLinkInvalid')}</p>
        <p>
          {rich('setup.newLink', {
            command: (
              <bdi class="command" translate={false}>
                npx starling setup
              </bdi>
            ),
          })}
        </p>
      </div>
      <a class="button main" href={siteUrl(viewer.value ? '/' : '/login')}>
        {viewer.value ? t('common.continue') : t('login.logIn')}
      </a>
    </>
  );
}
