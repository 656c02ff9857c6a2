import { lazy } from '../../../ui/lazy.tsx';
import { activePostDialog } from './open-dialog.ts';

const dialogs = {
  edit: lazy(async () => (await import('../edits/edit.tsx')).EditDialog, { hideSpinner: true }),
  versions: lazy(async () => (await import('../edits/versions.tsx')).VersionsDialog, { hideSpinner: true }),
  delete: lazy(async () => (await import('./delete-dialog.tsx')).DeleteDialog, { hideSpinner: true }),
  revoke: lazy(async () => (await import('../quotes/revoke-dialog.tsx')).RevokeQuoteDialog, { hideSpinner: true }),
  quotePolicy: lazy(async () => (await import('../quotes/policy.tsx')).QuotePolicyDialog, { hideSpinner: true }),
  quotes: lazy(async () => (await import('../quotes/quotes.tsx')).QuotesDialog, { hideSpinner: true }),
  removePreview: lazy(async () => (await import('../link-previews/remove.tsx')).RemovePreviewDialog, { hideSpinner: true }),
  closePoll: lazy(async () => (await import('../polls/close-dialog.tsx')).ClosePollDialog, { hideSpinner: true }),
  removeFromChannel: lazy(async () => (await import('../channels/post-actions.tsx')).RemovePostDialog, { hideSpinner: true }),
};

export function PostDialog() {
  if (!activePostDialog.value) return null;
  const { name, id } = activePostDialog.value;
  const Opened = dialogs[name];
  return <Opened key={id} id={id} onClose={() => (activePostDialog.value = null)} />;
}
