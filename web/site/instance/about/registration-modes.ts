import { t } from '../../../base/texts.ts';
import type { Joining } from './operations.generated.ts';

export const registrationModeTexts: Readonly<Record<Joining, string>> = {
  OPEN: t('Everybody can join.'),
  INVITED: t('You need an invitation to join.'),
  APPROVAL: t('Moderators approve each new account, unless it has an invitation.'),
  CLOSED: t('New accounts cannot be opened at the moment.'),
};
