import { t } from '../../../base/texts.ts';
import type { Joining } from './operations.generated.ts';

export const registrationModeTexts: Readonly<Record<Joining, string>> = {
  OPEN: t('signUp.open'),
  INVITED: t('signUp.needsInvitation'),
  APPROVAL: t('signUp.needsApproval'),
  CLOSED: t('signUp.closed'),
};
