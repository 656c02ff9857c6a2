import { EmailDigestOffer } from '../feeds/email-digests/settings.tsx';
import { AccountLink } from '../identity/email/account-link.tsx';

export function AccountLinkPage() {
  return <AccountLink AfterConfirming={EmailDigestOffer} />;
}
