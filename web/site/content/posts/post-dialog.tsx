import { lazy } from '../../../ui/lazy.tsx';
import { opened } from './open-dialog.ts';

const dialogs = {
  edit: lazy(async () => (await import('../edits/edit.tsx')).EditDialog, { isQuiet: true }),
  versions: lazy(async () => (await import('../edits/versions.tsx')).VersionsDialog, { isQuiet: true }),
  delete: lazy(async () => (await import('./delete-dialog.tsx')).DeleteDialog, { isQuiet: true }),
  revoke: lazy(async () => (await import('../quotes/revoke-dialog.tsx')).RevokeQuoteDialog, { isQuiet: true }),
  quotes: lazy(async () => (await import('../quotes/quotes.tsx')).QuotesDialog, { isQuiet: true }),
};

export function PostDialog() {
  if (!opened.value) return null;
  const { name, id } = opened.value;
  const Opened = dialogs[name];
  return <Opened key={id} id={id} onClose={() => (opened.value = null)} />;
}
