import { signal } from '@preact/signals';
import { lazy } from '../../../ui/lazy.tsx';

export interface PostDialogProps {
  readonly id: string;
  readonly onClose: () => void;
}

const dialogs = {
  edit: lazy(async () => (await import('../edits/edit.tsx')).EditDialog, { isQuiet: true }),
  versions: lazy(async () => (await import('../edits/versions.tsx')).VersionsDialog, { isQuiet: true }),
  delete: lazy(async () => (await import('./delete-dialog.tsx')).DeleteDialog, { isQuiet: true }),
  revoke: lazy(async () => (await import('./delete-dialog.tsx')).RevokeQuoteDialog, { isQuiet: true }),
  quotes: lazy(async () => (await import('../quotes/quotes.tsx')).QuotesDialog, { isQuiet: true }),
};

const opened = signal<{ readonly name: keyof typeof dialogs; readonly id: string } | null>(null);

export function openPostDialog(name: keyof typeof dialogs, id: string): void {
  opened.value = { name, id };
}

export function PostDialog() {
  if (!opened.value) return null;
  const { name, id } = opened.value;
  const Opened = dialogs[name];
  return <Opened key={id} id={id} onClose={() => (opened.value = null)} />;
}
