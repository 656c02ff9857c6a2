import type { ComponentChildren } from 'preact';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';

export interface Confirmation {
  readonly title: string;
  /** Says what the action will do. */
  readonly text: string;
  readonly submit: string;
  readonly fields?: ComponentChildren;
  readonly run: (entered: FormValues) => Promise<unknown>;
}

export function ConfirmationDialog({ title, text, submit, fields, run, onClose }: Confirmation & { readonly onClose: () => void }) {
  return (
    <Dialog title={title} onClose={onClose}>
      <Form submit={submit} kind="danger" onSubmit={(entered) => run(entered).then(onClose)}>
        <p>{text}</p>
        {fields}
      </Form>
    </Dialog>
  );
}
