import { signal } from '@preact/signals';
import { t } from '../../../base/texts.ts';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { mutate } from '../../model/mutate.ts';
import './lists.css';
import { ToggleButton, type ToggleProps } from '../../../ui/toggle-button.tsx';
import { removeFromListMutation, createListMutation, addToListMutation } from './operations.generated.ts';
import { formLimits } from '../../../ui/form-limits.ts';
import { idOfShown } from '../../model/users.ts';

/** Incremented whenever a list changes, to invalidate cached views. */
export const listsVersion = signal(0);

export async function setMember(id: string, handle: string, isMember: boolean): Promise<void> {
  await mutate(isMember ? addToListMutation : removeFromListMutation, { id, handle: idOfShown(handle) });
  listsVersion.value += 1;
}

export function NewList({ onCreated }: { readonly onCreated: (id: string) => void | Promise<void> }) {
  const create = async ({ title = '' }: FormValues) => {
    const { list } = await mutate(createListMutation, { title });
    if (list) await onCreated(list.id);
  };
  return (
    <Form submit={t('lists.create')} onSubmit={create}>
      <label class="field">
        <span>{t('lists.newName')}</span>
        <input class="input" name="title" data-length-max={formLimits.listTitleLengthMax} dir="auto" autocomplete="off" required />
      </label>
    </Form>
  );
}

export function MemberButton(props: ToggleProps) {
  return <ToggleButton {...props} on={t('common.remove')} off={t('common.add')} />;
}
