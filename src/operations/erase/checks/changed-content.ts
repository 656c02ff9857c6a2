import { isDeepStrictEqual } from 'node:util';
import type { DomainEvent } from '../../../events/event-types.ts';
import type { PostContent } from '../../../network/content/posts/events.ts';
import { nameCommit, unsafe, type CommitPair } from './difference.ts';
import { isFinalDeletion } from '../../../network/content/posts/final-deletion.ts';

/**
 * Follows one user's stream, and remembers each change in the copy until the original shows that the content was deleted. This protects
 * what the edit history, exports, the event feed, extensions and future reports read from the log.
 */
export class ChangedContent {
  /** The first changed commit of each post, message, record and handle, and of what lasts as long as the account. */
  readonly #changes = new Map<string, { readonly commitName: string; readonly what: string }>();
  /** The same for images, by post and image id. An edit can delete them. */
  readonly #images = new Map<string, Map<string, string>>();

  apply([original, copy]: CommitPair): void {
    for (const [index, before] of original.events.entries()) {
      const after = copy.events[index];
      if (after && !isDeepStrictEqual(before, after)) this.#remember(before, after, nameCommit(original));
      this.#forgetDeleted(before);
    }
  }

  /** Call this at the cutoff, unless the whole account is deleted. */
  assertAllDeleted(): void {
    const [change] = this.#changes.values();
    if (change) throw unsafe(change.commitName, `${change.what} that has not been deleted`);
    const [commitName] = [...this.#images.values()].flatMap((images) => [...images.values()]);
    if (commitName) throw unsafe(commitName, 'an image that its post still has');
  }

  #remember(before: DomainEvent, after: DomainEvent, commitName: string): void {
    const add = (id: string, what: string): void => {
      if (!this.#changes.has(id)) this.#changes.set(id, { commitName, what });
    };
    if (after.type !== before.type || before.type === 'ExternalIdLinked') return add('account', 'the history of an account');
    if (before.type === 'HandleChanged' && after.type === 'HandleChanged') {
      if (before.handle !== after.handle) add(before.nameId, 'a handle');
      if (before.former !== after.former) add(before.formerId!, 'a handle');
    }
    if (before.type === 'MessageSent') return add(before.messageId, 'a direct message');
    if (before.type === 'RecordCreated') return add(before.recordId, 'a record');
    if (!isVersion(before) || !isVersion(after)) return;
    if (!isDeepStrictEqual(withImageIds(before), withImageIds(after))) return add(before.postId, 'a version of a post');
    const images = this.#images.get(before.postId) ?? new Map<string, string>();
    for (const [index, image] of (before.details?.media ?? []).entries())
      if (!isDeepStrictEqual(image, after.details?.media?.[index])) images.set(image.id, commitName);
    this.#images.set(before.postId, images);
  }

  #forgetDeleted(event: DomainEvent): void {
    if (event.type === 'MessageDeleted') this.#changes.delete(event.messageId);
    if (event.type === 'HandleForgotten') this.#changes.delete(event.nameId);
    if (event.type === 'RecordDeleted') this.#changes.delete(event.recordId);
    if (isFinalDeletion(event)) for (const changes of [this.#changes, this.#images]) changes.delete(event.postId);
    if (event.type !== 'PostEdited') return;
    const images = this.#images.get(event.postId);
    for (const id of images?.keys() ?? []) if (!event.details?.media?.some((image) => image.id === id)) images?.delete(id);
  }
}

const isVersion = (event: DomainEvent) => event.type === 'PostCreated' || event.type === 'PostEdited';

function withImageIds(version: PostContent): object {
  return { ...version, details: { ...version.details, media: version.details?.media?.map(({ id }) => id) } };
}
