import { useEffect, useState } from 'preact/hooks';
import { hostOfHandle } from '../../../../src/text/addresses.ts';
import { t } from '../../../base/texts.ts';
import type { MenuItem } from '../../../ui/menu.tsx';
import { cachedUser } from '../../model/users.ts';
import { DomainBlockDialog } from './dialogs.tsx';

/** Gives a remote profile's menu the item that blocks its domain, and shows the dialog. This keeps both out of the first load. */
export function DomainMenuItem({ handle, onItems }: { readonly handle: string; readonly onItems: (items: readonly MenuItem[]) => void }) {
  const [isOpen, setOpen] = useState(false);
  const [user, domain] = [cachedUser(handle), hostOfHandle(handle)!];
  const isBlocking = !user.value?.viewerBlocksDomain;
  useEffect(() => {
    const text = isBlocking ? t('domainBlocks.block', { domain }) : t('domainBlocks.unblock', { domain });
    onItems([{ icon: 'block', text, run: () => setOpen(true) }]);
    return () => onItems([]);
  }, [domain, isBlocking]);
  const ended = isBlocking && { viewerFollows: false, viewerRequested: false, followsViewer: false };
  const onChange = () => (user.value &&= { ...user.value, ...ended, viewerBlocksDomain: isBlocking });
  return isOpen ? (
    <DomainBlockDialog domains={[domain]} isBlocking={isBlocking} onChange={onChange} onClose={() => setOpen(false)} />
  ) : null;
}
