import { batch, signal } from '@preact/signals';
import { execute, type ApiError } from '../../../base/api.ts';
import { subscribe } from '../../../base/live.ts';
import { storeUser } from '../../model/users.ts';
import { lastSent } from './unsent.ts';
import {
  messageChangesSubscription,
  conversationQuery,
  type MessageChangesSubscription,
  type Message,
  type Conversation,
} from './operations.generated.ts';

/** Identifies a conversation either by id or by its other members. */
export interface ConversationTarget {
  readonly id?: string;
  readonly with?: readonly string[];
}

type Change = MessageChangesSubscription['change'];

export type Chat = ReturnType<typeof createChat>;

/**
 * The state of an open conversation. Queries and subscription events are applied in order, so that a slow response cannot overwrite a newer
 * event.
 */
export function createChat(target: ConversationTarget) {
  /** Undefined while loading, and null if the conversation does not exist. */
  const details = signal<Conversation | null | undefined>(undefined);
  /** The oldest first. */
  const messages = signal<readonly Message[]>([]);
  /** The numbers of the messages that disappeared with their senders' accounts. */
  const missing = signal<readonly string[]>([]);
  const older = signal<string | null>(null);
  const problem = signal('');
  let queue = Promise.resolve();
  const showError = ({ message }: ApiError) => void (problem.value = message);
  const enqueue = (step: () => Promise<void> | void) => void (queue = queue.then(step).catch(showError));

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
    // A group's members can change, so only its id identifies it for good.
    const known = details.peek();
    const { conversation } = await execute(conversationQuery, { ...(known?.group ? { id: known.id } : target), after });
    batch(() => {
      [details.value, problem.value] = [conversation, ''];
      if (conversation === null) return;
      const { edges, pageInfo } = conversation.messages;
      conversation.others.forEach(storeUser);
      missing.value = conversation.deletedAccountMessages;
      add(
        edges.map(({ node }) => node),
        after === null ? [] : undefined,
      );
      older.value = pageInfo.hasNextPage ? pageInfo.endCursor : null;
    });
  }

  async function apply({ conversation, message, updated, deletedId }: Change): Promise<void> {
    if (conversation === null) return load(null);
    if (conversation.id !== details.peek()?.id) return;
    conversation.others.forEach(storeUser);
    details.value = conversation;
    if (message) add([message]);
    if (updated) replace(updated);
    if (deletedId) remove(deletedId);
  }

  /** Updates the latest messages, and keeps the older ones that have been loaded. */
  async function refresh(): Promise<void> {
    const { conversation } = await execute(conversationQuery, { id: details.peek()?.id, after: null });
    batch(() => conversation?.messages.edges.forEach(({ node }) => replace(node)));
  }

  const reload = () => enqueue(() => load(null));
  return {
    target,
    details,
    messages,
    missing,
    older,
    problem,
    remove,
    replace,
    reload,
    refresh: () => enqueue(() => refresh().catch(() => undefined)),
    loadOlder: () => enqueue(() => (older.peek() === null ? undefined : load(older.peek()))),
    /** Loads the conversation and subscribes to changes. Returns a function that unsubscribes. */
    subscribe(): () => void {
      reload();
      const unsubscribers = [
        subscribe({
          query: messageChangesSubscription,
          onNext: ({ change }) => enqueue(() => apply(change)),
          onError: showError,
        }),
        lastSent.subscribe((own) => void (own && own.conversationId === details.peek()?.id && add([own.message]))),
      ];
      return () => unsubscribers.forEach((unsubscribe) => unsubscribe());
    },
  };
}
