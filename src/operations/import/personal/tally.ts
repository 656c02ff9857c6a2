import type { Command, Rejection } from '../../../actors/decider.ts';
import type { UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import { createCommandIds } from '../authors.ts';
import type { ImportContext } from '../context.ts';
import { type LeftOut, leftOutItem } from '../left-out.ts';
import { sendCommands } from '../sending/send-commands.ts';

export type PersonalKind =
  | 'list'
  | 'list member'
  | 'followed hashtag'
  | 'edit'
  | 'message'
  | 'follow'
  | 'approved follower'
  | 'block'
  | 'mute'
  | 'muted word'
  | 'filter'
  | 'pin'
  | 'hidden post'
  | 'profile';

/** What the files cannot know of the account here. */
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

/** Sends commands one by one, and counts what becomes of them. A refusal costs that command alone. */
export class Tally {
  /** Without what was there before. */
  readonly added: { [Kind in PersonalKind]?: number } = {};
  readonly leftOut: LeftOut[] = [];
  readonly #context: ImportContext;
  readonly #commandIdOf: ReturnType<typeof createCommandIds>;

  constructor(context: ImportContext) {
    this.#context = context;
    this.#commandIdOf = createCommandIds(context.namespace);
  }

  /** `key`: the same for the same command of a later import. `item` names it if it is left out. Returns whether it was new. @throws {JobFailed} */
  async send(kind: PersonalKind, user: UserId, key: string, command: Command, item?: string): Promise<boolean> {
    this.#context.signal.throwIfAborted();
    let reason: string | undefined;
    const leavesOut = (rejection: Rejection) => (reason = reasons[rejection]) !== undefined;
    const commandId = this.#commandIdOf(command.type, key);
    const { known, refused } = await sendCommands({ ...this.#context, leavesOut }, user, [{ commandId, clientChose: false, command }]);
    if (refused > 0)
      this.leftOut.push({ what: `${kind}s ${reason ?? 'of people who are suspended or deleted'}`, count: 1, ...(item && { item }) });
    else if (known === 0) this.added[kind] = (this.added[kind] ?? 0) + 1;
    return refused + known === 0;
  }

  leaveOutItem(what: string, item: string): void {
    this.leftOut.push(leftOutItem(what, item));
  }

  leaveOut(what: string, count = 1): void {
    this.leftOut.push({ what, count });
  }
}
