import { batch, signal } from '@preact/signals';
import { execute } from '../../../base/api.ts';
import type { ApiError } from '../../../base/api.ts';
import { subscribe } from '../../../base/live.ts';
import { storeUser } from '../../model/users.ts';
import { taken } from './unsent.ts';
import type { MessageChangesSubscription, Message, Conversation } from './operations.generated.ts';
import { messageChangesSubscription, conversationQuery } from './operations.generated.ts';

/** One of the two. */
export interface Named {
  readonly id?: string;
  readonly with?: readonly string[];
}

type Change = MessageChangesSubscription['change'];

export type Chat = ReturnType<typeof createChat>;

/** An open conversation. Pages and pushes are applied one after the other, so that a slow page undoes no push. */
export function createChat(named: Named) {
  /** Null when there is none. */
  const about = signal<Conversation | null | undefined>(undefined);
  /** The oldest first. */
  const messages = signal<readonly Message[]>([]);
  const older = signal<string | null>(null);
  const problem = signal('');
  let last = Promise.resolve();
  const showError = ({ message }: ApiError) => void (problem.value = message);
  const inTurn = (step: () => Promise<void> | void) => void (last = last.then(step).catch(showError));

  function add(more: readonly Message[], to = messages.peek()): void {
    const byId = new Map([...to, ...more].map((message) => [message.id, message]));
    messages.value = [...byId.values()].toSorted((a, b) => (a.number < b.number ? -1 : 1));
  }

  function replace(updated: Message): void {
    messages.value = messages.peek().map((message) => (message.id === updated.id ? updated : message));
  }

  function remove(id: string): void {
    messages.value = messages.peek().filter((message) => message.id !== id);
  }

  async function load(after: string | null): Promise<void> {
    const { conversation } = await execute(conversationQuery, { ...named, after });
    batch(() => {
      [about.value, problem.value] = [conversation, ''];
      if (conversation === null) return;
      const { edges, pageInfo } = conversation.messages;
      conversation.others.forEach(storeUser);
      add(
        edges.map(({ node }) => node),
        after === null ? [] : undefined,
      );
      older.value = pageInfo.hasNextPage ? pageInfo.endCursor : null;
    });
  }

  async function apply({ conversation, message, updated, deletedId }: Change): Promise<void> {
    if (conversation === null) return load(null);
    if (conversation.id !== about.peek()?.id) return;
    about.value = conversation;
    if (message) add([message]);
    if (updated) replace(updated);
    if (deletedId) remove(deletedId);
  }

  const reload = () => inTurn(() => load(null));
  return {
    named,
    about,
    messages,
    older,
    problem,
    remove,
    replace,
    reload,
    loadOlder: () => inTurn(() => (older.peek() === null ? undefined : load(older.peek()))),
    /** Until the function that it returns is called. */
    follow(): () => void {
      reload();
      const ends = [
        subscribe({
          query: messageChangesSubscription,
          onNext: ({ change }) => inTurn(() => apply(change)),
          onError: showError,
        }),
        taken.subscribe((own) => void (own && own.conversationId === about.peek()?.id && add([own.message]))),
      ];
      return () => ends.forEach((end) => end());
    },
  };
}
