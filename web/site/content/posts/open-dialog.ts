import { signal } from '@preact/signals';

export interface PostDialogProps {
  readonly id: string;
  readonly onClose: () => void;
}

type PostDialogName =
  | 'edit'
  | 'versions'
  | 'delete'
  | 'revoke'
  | 'quotes'
  | 'quotePolicy'
  | 'removeFromChannel'
  | 'removePreview'
  | 'closePoll';

export const activePostDialog = signal<{ readonly name: PostDialogName; readonly id: string } | null>(null);

export function openPostDialog(name: PostDialogName, id: string): void {
  activePostDialog.value = { name, id };
}
