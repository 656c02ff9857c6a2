import { useEffect, useRef, useState } from 'preact/hooks';
import { isRemoteHandle } from '../../../../src/text/addresses.ts';
import { execute, type ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { storeUser } from '../../model/users.ts';
import { isViewer } from '../../model/viewer.ts';
import { UserAvatar } from '../user-avatar.tsx';
import type { User } from '../../model/fragments.generated.ts';
import { expectType } from '../../../base/operation.ts';
import { searchRecipientsQuery, followedRecipientsQuery } from './operations.generated.ts';
import { UserHandle } from '../user-handle.tsx';
import { canResolve, resolveRemote } from '../../model/resolve.ts';
import { useUnsavedChanges } from '../../../ui/unsaved-changes.tsx';
import './people-picker.css';

const debounceMs = 150;

/** Why each of some people could not be added, by handle. */
export type Failures = Readonly<Record<string, string>>;

export interface PeoplePickerProps {
  readonly title: string;
  /** The label of the search field. */
  readonly label: string;
  readonly hint: string;
  /** The label of the submit button. */
  readonly submit: string;
  /** The most people, including `members`. */
  readonly max: number;
  /** Leaves out the users of other servers. */
  readonly isLocalOnly?: boolean;
  /** The handles of the people who cannot be chosen, because they are already there. */
  readonly members?: readonly string[];
  /** If this rejects, the dialog shows the error and keeps the selection. If it returns failures, only those people stay selected. */
  readonly onSubmit: (handles: readonly string[]) => Promise<Failures | void> | void;
  readonly onClose: () => void;
}

/** A dialog for choosing several people by name or username. */
export function PeoplePicker({ title, label, hint, submit, max, isLocalOnly = false, members = [], onSubmit, onClose }: PeoplePickerProps) {
  const [failures, setFailures] = useState<Failures>({});
  const [refusal, setRefusal] = useState('');
  const [isBusy, setBusy] = useState(false);
  const field = useRef<HTMLInputElement>(null);
  const form = useRef<HTMLFormElement>(null);
  const save = useUnsavedChanges(form);
  const [text, setText] = useState('');
  const [chosen, setChosen] = useState<readonly string[]>([]);
  const { people, problem } = useRecipientSearch(text.trim());
  const taken = [...members, ...chosen];
  const isFull = taken.length >= max;
  const candidates = isFull
    ? []
    : people?.filter(({ handle }) => !isViewer(handle) && !taken.includes(handle) && !(isLocalOnly && isRemoteHandle(handle)));
  const choose: typeof setChosen = (handles) => {
    setChosen(handles);
    setText('');
    setRefusal('');
    field.current?.focus();
  };
  const proceed = async () => {
    if (chosen.length === 0 || isBusy) return;
    setBusy(true);
    try {
      await save(async () => {
        const failed = (await onSubmit(chosen)) ?? {};
        const remaining = chosen.filter((handle) => Object.hasOwn(failed, handle));
        setFailures(failed);
        if (remaining.length > 0) setChosen(remaining);
        return remaining.length === 0;
      });
    } catch (error) {
      setRefusal((error as ApiError).message);
    }
    setBusy(false);
  };
  const canLookUp = !isFull && !isLocalOnly && canResolve(text.trim());
  const lookUp = async () => {
    if (isBusy) return;
    setBusy(true);
    try {
      const user = (await resolveRemote(text.trim())).user;
      if (!user) setRefusal(t('fediverse.notFound'));
      else choose((now) => (isViewer(user.handle) || [...members, ...now].includes(user.handle) ? now : [...now, user.handle]));
    } catch (error) {
      setRefusal((error as ApiError).message);
    }
    setBusy(false);
  };
  const onEnter = (event: SubmitEvent) => {
    event.preventDefault();
    if (text.trim() === '') void proceed();
    else if (canLookUp) void lookUp();
    else if (candidates?.[0]) choose([...chosen, candidates[0].handle]);
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <form class="recipients" ref={form} onSubmit={onEnter}>
        <label class="field">
          <span>{label}</span>
          <input
            class="input"
            ref={field}
            data-unguarded
            dir="auto"
            autocomplete="off"
            autocapitalize="none"
            value={text}
            onInput={(event) => setText(event.currentTarget.value)}
          />
          <small role="status">
            {problem ?? (candidates?.length === 0 && text && !isFull && !canLookUp ? t('search.noPeople') : hint)}
          </small>
        </label>
        <p>
          {chosen.map((handle) => (
            <button key={handle} class="button small" type="button" onClick={() => choose(chosen.filter((other) => other !== handle))}>
              <span class="visually-hidden">{t('common.remove')}</span> <UserHandle handle={handle} /> <Icon name="close" />
            </button>
          ))}
          <button class="button small main" type="button" aria-disabled={chosen.length === 0 || isBusy} onClick={() => void proceed()}>
            {submit}
          </button>
        </p>
        <input type="hidden" value={chosen.join()} />
        {chosen
          .filter((handle) => Object.hasOwn(failures, handle))
          .map((handle) => (
            <p key={handle} role="alert">
              <UserHandle handle={handle} /> <span>{failures[handle]}</span>
            </p>
          ))}
        {refusal && <p role="alert">{refusal}</p>}
        <ul>
          {canLookUp && (
            <li>
              <button type="button" aria-disabled={isBusy} onClick={() => void lookUp()}>
                <Icon name="globe" /> {t('fediverse.lookUp')}
              </button>
            </li>
          )}
          {candidates?.map(({ handle, name }) => (
            <li key={handle}>
              <button type="button" onClick={() => choose([...chosen, handle])}>
                <UserAvatar handle={handle} size="s" /> <b dir="auto">{name}</b> <UserHandle handle={handle} />
              </button>
            </li>
          ))}
        </ul>
      </form>
    </Dialog>
  );
}

async function findRecipients(text: string, signal: AbortSignal): Promise<User[]> {
  if (text) return (await execute(searchRecipientsQuery, { text }, signal)).search.edges.map(({ node }) => expectType(node, 'User'));
  const { viewer } = await execute(followedRecipientsQuery, {}, signal);
  return viewer?.following.edges.map(({ node }) => node) ?? [];
}

/**
 * Searches for recipients, or lists followed users if the text is empty. It never returns stale results, because Enter would then select
 * the wrong user.
 */
function useRecipientSearch(text: string): { readonly people?: readonly User[]; readonly problem?: string } {
  const [found, setFound] = useState<{ text: string; people?: User[]; problem?: string }>();
  useEffect(() => {
    const controller = new AbortController();
    const find = async () => {
      const people = await findRecipients(text, controller.signal);
      people.forEach(storeUser);
      setFound({ text, people });
    };
    const fail = ({ message }: ApiError) => controller.signal.aborted || setFound({ text, problem: message });
    const timer = setTimeout(() => void find().catch(fail), text ? debounceMs : 0);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [text]);
  return found?.text === text ? found : {};
}
