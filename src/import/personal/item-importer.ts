import type { Command, Rejection } from '../../actors/decider.ts';
import type { UserId } from '../../events/ids.ts';
import { limits } from '../../config/limits.ts';
import { createCommandIds } from '../authors.ts';
import type { ImportContext } from '../context.ts';
import { type Skipped, skippedItem } from '../skipped.ts';
import { sendCommands } from '../sending/send-commands.ts';

export type PersonalKind =
  | 'list'
  | 'list member'
  | 'followed hashtag'
  | 'edit'
  | 'audience restriction'
  | 'message'
  | 'follow'
  | 'follow option'
  | 'approved follower'
  | 'block'
  | 'mute'
  | 'muted word'
  | 'filter'
  | 'pin'
  | 'hidden post'
  | 'profile';

/** Rejections that skip one item instead of failing the import. Each text follows the plural of the item's kind. */
const reasons: { readonly [Reason in Rejection]?: string } = {
  'too-many-lists': `beyond the ${limits.listsMax} that one may have`,
  'too-many-list-members': `beyond the ${limits.listMembersMax} of a list`,
  'too-many-followed-tags': `beyond the ${limits.followedTagsMax} that one may have`,
  'too-many-edits': `beyond the ${limits.editsMax} of a post`,
  'too-many-pins': `beyond the ${limits.pinsMax} that one may have`,
  'too-many-muted-words': `beyond the ${limits.mutedWordsMax} that one may have`,
  'too-many-filters': `beyond the ${limits.filtersMax} that one may have`,
  'too-many-filter-keywords': `whose keywords exceed the limit of ${limits.filterKeywordsMax}`,
  'cannot-pin-others': 'of posts by other people',
  'follow-required': 'for people whom the owner does not follow here',
  'cannot-follow-self': "of the owner's own handle",
  'cannot-block-self': "of the owner's own handle",
  'cannot-mute-self': "of the owner's own handle",
  'post-too-long': 'that are too long',
  'list-not-found': 'whose list is not here',
  'member-not-followed': 'whom the owner does not follow here: add --follows',
  'edited-meanwhile': 'of posts that were edited here meanwhile',
  'post-not-found': 'of posts that were deleted here',
  'post-empty': 'that would leave a post empty',
  'message-empty': 'that have neither text nor picture',
  'message-too-long': 'that are too long',
};

/** Sends commands one at a time and counts the outcomes. An expected rejection skips only that command. */
export class ItemImporter {
  /** Excludes items that already existed. */
  readonly added: { [Kind in PersonalKind]?: number } = {};
  readonly leftOut: Skipped[] = [];
  readonly #context: ImportContext;
  readonly #commandIdOf: ReturnType<typeof createCommandIds>;

  constructor(context: ImportContext) {
    this.#context = context;
    this.#commandIdOf = createCommandIds(context.namespace);
  }

  /**
   * Returns whether the item was new. `key` must be stable across imports. `item` identifies it in the report if it is skipped.
   * @throws {ImportFailed}
   */
  async send(kind: PersonalKind, user: UserId, key: string, command: Command, item?: string): Promise<boolean> {
    this.#context.signal.throwIfAborted();
    let reason: string | undefined;
    // A caller that skips a rejection also reports it.
    let isReported = false;
    const shouldSkip = (rejection: Rejection) =>
      (isReported = this.#context.shouldSkip?.(rejection) ?? false) || (reason = reasons[rejection]) !== undefined;
    const commandId = this.#commandIdOf(command.type, key);
    const { repeated, rejected } = await sendCommands({ ...this.#context, shouldSkip }, user, [{ commandId, clientChose: false, command }]);
    if (isReported) return false;
    if (rejected > 0)
      this.leftOut.push({ what: `${kind}s ${reason ?? 'of people who are suspended or deleted'}`, count: 1, ...(item && { item }) });
    else if (repeated === 0) this.added[kind] = (this.added[kind] ?? 0) + 1;
    return rejected + repeated === 0;
  }

  skipItem(what: string, item: string): void {
    this.leftOut.push(skippedItem(what, item));
  }

  skip(what: string, count = 1): void {
    this.leftOut.push({ what, count });
  }
}
