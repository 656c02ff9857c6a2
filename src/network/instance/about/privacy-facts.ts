import type { NetworkServices } from '../../model/context.ts';
import type { PrivacyFacts } from '../../../i18n/privacy.ts';
import { isSiteFederating } from '../members-only/federating.ts';

/** The settings on which the text of the privacy page depends. */
export async function readPrivacyFacts(services: NetworkServices): Promise<PrivacyFacts> {
  return {
    erasedWithinDays: await services.about.erasedWithinDays(),
    isMembersOnly: services.membersOnly.isOn,
    federates: isSiteFederating(services),
  };
}
