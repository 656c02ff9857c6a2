import { signal } from '@preact/signals';
import { useEffect, useRef, useState } from 'preact/hooks';
import { ask } from '../../../base/api.ts';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { say } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { addToList, createList, followTag, followsTag, removeFromList, unfollowTag } from './documents.ts';
import './lists.css';

export interface List {
  readonly id: string;
  readonly title: string;
  readonly memberCount: number;
}

/** Counts changes of lists, after which what was kept of them is out of date. */
export const edition = signal(0);

export async function setMember(id: string, handle: string, isMember: boolean): Promise<void> {
  await mutate(isMember ? addToList : removeFromList, { id, handle });
  edition.value += 1;
}

export function NewList({ onMade }: { readonly onMade: (id: string) => void | Promise<void> }) {
  return (
    <Form submit={t('Create list')} onSubmit={async (entered) => onMade((await mutate<{ list: List }>(createList, entered)).list.id)}>
      <label class="field">
        <span>{t('Name of the new list')}</span>
        <input class="input" name="title" dir="auto" autocomplete="off" required />
      </label>
    </Form>
  );
}

export function MemberButton(props: Switched) {
  return <Switch {...props} on={t('Remove')} off={t('Add')} />;
}

export function TagButton({ tag, isOn }: { readonly tag: string; readonly isOn: boolean }) {
  const change = (wanted: boolean) => mutate(wanted ? followTag : unfollowTag, { tag });
  return <Switch name={`#${tag}`} isOn={isOn} on={t('Following')} off={t('Follow')} change={change} />;
}

/** In the head of a hashtag's page. */
export function FollowTag({ tag }: { readonly tag: string }) {
  const [answer, setAnswer] = useState<{ followsTag: boolean }>();
  useEffect(() => void ask<typeof answer>(followsTag, { tag }).then(setAnswer, () => setAnswer({ followsTag: false })), [tag]);
  return <div class="chosen-end">{answer && <TagButton tag={tag} isOn={answer.followsTag} />}</div>;
}

interface Switched {
  readonly name: string;
  /** At first. */
  readonly isOn: boolean;
  readonly change: (wanted: boolean) => Promise<unknown>;
}

/** It keeps its place, so that a second press takes back the first. */
function Switch({ name, isOn: wasOn, on, off, change }: Switched & { readonly on: string; readonly off: string }) {
  const [isOn, setOn] = useState(wasOn);
  const isBusy = useRef(false);
  const press = async () => {
    if (isBusy.current) return;
    isBusy.current = true;
    await change(!isOn).then(
      () => setOn(!isOn),
      (error: ApiError) => say(error.message),
    );
    isBusy.current = false;
  };
  const action = isOn ? on : off;
  return (
    <button
      type="button"
      class={`button small${isOn ? '' : ' main'}`}
      aria-label={t('{action} {name}', { action, name })}
      onClick={() => void press()}
    >
      {action}
    </button>
  );
}
