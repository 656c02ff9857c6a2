import type { DomainEvent } from '../../../src/events/event-types.ts';
import { nameIdOf, userStreamOf, type UserId } from '../../../src/events/ids.ts';
import type { Position } from '../../../src/events/position.ts';
import { type PostDetails, inChannel } from '../../../src/network/content/posts/details.ts';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import { extractEntities } from '../../../src/text/entities.ts';
import { handleOf, postIdOf, type Writer } from '../../integration/projections/writer.ts';
import type { AudienceStep, Case, Role, Step } from './cases.ts';
import { deriveChannelId } from '../../../src/network/model/values/channel.ts';
import type { Handle } from '../../../src/platform/handle.ts';
import { handlesIn } from '../../../src/text/addresses.ts';

const roles: readonly Role[] = ['author', 'viewer', 'reposter', 'other'];

/** Writes the steps of one case to the log. Each case has its own users and posts, so that all cases can share a database. */
export class Scenario {
  readonly postId: PostId;
  readonly authorId: UserId;
  readonly channelId: UserId;
  readonly viewerId: UserId | null;
  readonly #writer: Writer;
  readonly #steps: readonly Step[];
  readonly #firstNumber: number;
  #content: { text: string; details?: PostDetails } = { text: '' };
  #edits = 0;
  /** The role that each name leads to after a rename, or null if it is forgotten. */
  readonly #holders = new Map<Handle, string | null>();
  readonly #handles = new Map<string, Handle>();

  constructor(writer: Writer, caseNumber: number, { steps, as }: Case) {
    this.#writer = writer;
    this.#steps = steps;
    this.#firstNumber = 10 * caseNumber;
    this.postId = postIdOf(this.#firstNumber + roles.length);
    this.channelId = deriveChannelId(String(caseNumber), writer.log.namespace);
    this.authorId = this.#idOf('author');
    this.viewerId = as === 'anonymous' ? null : this.#idOf(as ?? 'viewer');
  }

  /** Registers the users, each with one post that can be replied to. */
  async prepare(): Promise<Position> {
    for (const role of roles.filter((each) => !this.#steps.includes(`${each} registers`))) {
      const number = this.#numberOf(role);
      await this.#writer.register(number);
      await this.#writer.post(number, number);
    }
    await this.#writer.append(userStreamOf(this.channelId), [{ type: 'ChannelCreated', access: 'OPEN', posting: 'MEMBERS' }]);
    return (await this.#writer.log.tail())!.position;
  }

  write(step: Step): Promise<Position> {
    const [action = '', template = 'hello'] = step.split(': ');
    const [role, verb, ...rest] = action.split(' ');
    if (verb === 'registers') return this.#writer.register(this.#numberOf(role));
    const text = template.replaceAll(/(?<=@)\w+/g, (name) => this.#nameOf(name));
    const event = /^(?:renames|takes|forgets)$/.test(verb!) ? this.#handleEventOf(role!, verb!, rest[0]) : this.#eventOf(verb!, rest, text);
    return this.#writer.append(userStreamOf(this.#idOf(role)), [event]);
  }

  #handleEventOf(role: string, verb: string, name = 'renamed'): DomainEvent {
    const [handle, former] = [this.#nameOf(name), this.#handles.get(role) ?? this.#nameOf(role)];
    const [nameId, formerId] = [nameIdOf(handle, this.#writer.log.namespace), nameIdOf(former, this.#writer.log.namespace)];
    this.#holders.set(handle, verb === 'forgets' ? null : role);
    if (verb === 'forgets') return { type: 'HandleForgotten', nameId };
    this.#handles.set(role, handle);
    return { type: 'HandleChanged', version: this.#holders.size, handle, nameId, former, formerId };
  }

  #nameOf(name: string): Handle {
    return name === 'renamed' ? (`renamed.${this.#firstNumber}` as Handle) : handleOf(this.#numberOf(name));
  }

  #eventOf(verb: string, [object, , repliedTo]: readonly string[], text: string): DomainEvent {
    const { postId, authorId } = this;
    if (verb === 'posts' || verb === 'imports') {
      this.#content = { text, ...(object !== 'public' && { details: this.#audienceOf(object as Exclude<AudienceStep, 'public'>) }) };
      const resolvedNames = [...this.#holders]
        .filter(([name]) => handlesIn(text).includes(name))
        .map(([name, holder]) => [name, holder === null ? null : handleOf(this.#numberOf(holder))] as const);
      if (resolvedNames.length > 0) this.#content.details = { ...this.#content.details, resolvedNames };
      const inReplyTo = repliedTo && { postId: postIdOf(this.#numberOf(repliedTo)), authorId: this.#idOf(repliedTo) };
      return { type: 'PostCreated', postId, ...this.#content, ...(inReplyTo && { inReplyTo }), ...(verb === 'imports' && { history: {} }) };
    }
    if (verb === 'narrows') {
      const details = (this.#content.details = this.#audienceOf(object as Exclude<AudienceStep, 'public'>));
      return { type: 'PostNarrowed', postId, visibility: details.visibility!, ...(details.channel && { channelId: details.channel.id }) };
    }
    if (verb === 'edits') {
      const formerHandles = extractEntities(this.#content.text).handles;
      this.#content.text = text;
      return { type: 'PostEdited', postId, number: ++this.#edits, ...this.#content, formerHandles };
    }
    const target = this.#idOf(object);
    const events: Record<string, DomainEvent> = {
      follows: { type: 'UserFollowed', followeeId: target },
      unfollows: { type: 'UserUnfollowed', followeeId: target },
      accepts: { type: 'FollowerAccepted', followerId: target },
      removes: { type: 'FollowerRemoved', followerId: target },
      hides: { type: 'FollowOptionChosen', followeeId: target, option: 'hideReposts', on: true },
      blocks: { type: 'UserBlocked', blockedId: target },
      unblocks: { type: 'UserUnblocked', blockedId: target },
      mutes: { type: 'UserMuted', mutedId: target },
      promotes: { type: 'ChannelManagerAdded', userId: target },
      demotes: { type: 'ChannelManagerRemoved', userId: target },
      locks: { type: 'AccountLocked' },
      unlocks: { type: 'AccountUnlocked' },
      reposts: { type: 'PostReposted', postId, authorId },
      deletes: { type: 'PostDeleted', postId },
      'is-limited': { type: 'AccountLimited' },
      'is-suspended': { type: 'AccountSuspended' },
      'is-restored': { type: 'AccountRestored' },
      'is-deleted': { type: 'AccountDeleted' },
    };
    return events[verb]!;
  }

  #audienceOf(name: Exclude<AudienceStep, 'public'>): PostDetails {
    const details: Record<typeof name, PostDetails> = {
      unlisted: { visibility: 'unlisted' },
      'followers-only': { visibility: 'followers' },
      'in-channel': inChannel({ id: this.channelId }),
      'in-open-channel': inChannel({ id: this.channelId, open: true }),
    };
    return details[name];
  }

  #numberOf(role: string | undefined): number {
    return this.#firstNumber + roles.findIndex((each) => each === role);
  }

  #idOf(role: string | undefined): UserId {
    return role === 'channel' ? this.channelId : this.#writer.userId(this.#numberOf(role));
  }
}
