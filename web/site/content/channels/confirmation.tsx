import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';

export interface Confirmation {
  readonly title: string;
  /** Says what the action will do. */
  readonly text: string;
  readonly submit: string;
  readonly run: () => Promise<unknown>;
}

export function ConfirmationDialog({ title, text, submit, run, onClose }: Confirmation & { readonly onClose: () => void }) {
  return (
    <Dialog title={title} onClose={onClose}>
      <Form submit={submit} kind="danger" onSubmit={() => run().then(onClose)}>
        <p>{text}</p>
      </Form>
    </Dialog>
  );
}
