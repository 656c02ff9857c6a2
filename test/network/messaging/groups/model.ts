import { limits } from '../../../../src/config/limits.ts';
import type { UserClient as User } from '../../../support/user-client.ts';

/** Applies a request at the moment it reaches the log, and returns its error code, if any. */
export type Commit = () => string | void;

interface Line {
  /** The text of a message, or the kind of a change. */
  readonly label: string;
  readonly sender: User;
  readonly readers: readonly User[];
}

interface View {
  readonly members: readonly User[];
  readonly name: { readonly text: string; readonly author: User } | undefined;
}

/** Who sees what in one group. A request is checked when its method is called, and other requests can happen before its `Commit`. */
export class GroupModel implements View {
  members: readonly User[];
  name: View['name'];
  readonly lines: Line[] = [];
  /** What each former member saw when they left. */
  readonly former = new Map<User, View>();
  readonly willing = new Set<User>();
  readonly deleted = new Set<User>();
  block: readonly [blocker: User, blocked: User] | undefined;
  #additions = 0;

  constructor(founders: readonly User[]) {
    this.members = founders;
  }

  send(sender: User, text: string, shown: readonly User[]): Commit {
    const reachable = this.members.filter((user) => user !== sender && !this.#areBlocked(sender, user));
    if (!this.members.includes(sender)) return this.#refuse(sender);
    if (reachable.length === 0) return () => 'conversation-closed';
    if (reachable.some((user) => !shown.includes(user))) return () => 'group-members-changed';
    const to = this.members.filter((user) => shown.includes(user));
    return () => this.#deliver(sender, text, to);
  }

  rename(author: User, text: string): Commit {
    const to = this.members;
    if (!to.includes(author)) return this.#refuse(author);
    return () => {
      this.name = { text, author };
      this.#deliver(author, 'RENAME', to);
    };
  }

  add(sender: User, added: User): Commit {
    const [to, additions] = [this.members, this.#additions];
    if (!to.includes(sender)) return this.#refuse(sender);
    if (to.includes(added)) return () => 'already-in-group';
    if (this.#areBlocked(sender, added)) return () => 'group-member-blocked';
    if (this.former.has(added) && !this.willing.has(added)) return () => 'group-rejoin-forbidden';
    if (to.length === limits.conversationPeopleMax) return () => 'group-full';
    return () => {
      if (additions !== this.#additions) return 'group-members-changed';
      this.#additions += 1;
      this.members = [...this.members, added];
      this.former.delete(added);
      return this.#deliver(sender, 'ADD', [...to, added]);
    };
  }

  leave(sender: User): Commit {
    const to = this.members;
    if (!to.includes(sender)) return this.#refuse(sender);
    return () => {
      this.members = this.members.filter((user) => user !== sender);
      this.former.set(sender, { members: this.members, name: this.name });
      this.willing.delete(sender);
      this.#deliver(sender, 'LEAVE', to);
    };
  }

  deleteAccount(deleted: User): void {
    this.deleted.add(deleted);
    this.members = this.members.filter((user) => user !== deleted);
  }

  viewOf(user: User) {
    const view = this.members.includes(user) ? this : this.former.get(user);
    if (view === undefined) return undefined;
    const canRead = (sender: User) => !this.deleted.has(sender) && !(this.block?.[0] === user && this.block[1] === sender);
    const received = this.lines.filter(({ readers }) => readers.includes(user));
    const lines = received.filter(({ sender }) => canRead(sender)).toReversed();
    const counted = lines.filter(({ label }) => label !== 'LEAVE' && label !== 'RENAME');
    const own = counted.findIndex(({ sender }) => sender === user);
    return {
      others: view.members.filter((other) => other !== user && !this.deleted.has(other)),
      name: view.name && canRead(view.name.author) ? view.name.text : null,
      labels: lines.map(({ label }) => label),
      unread: own === -1 ? counted.length : own,
      placeholders: received.filter(({ sender }) => this.deleted.has(sender)).length,
    };
  }

  #deliver(sender: User, label: string, to: readonly User[]): void {
    this.lines.push({
      label,
      sender,
      readers: [sender, ...to.filter((user) => this.members.includes(user) && !this.#areBlocked(sender, user))],
    });
  }

  #refuse(user: User): Commit {
    const code = this.former.has(user) ? 'group-left' : 'conversation-not-found';
    return () => code;
  }

  #areBlocked(one: User, other: User): boolean {
    return one !== other && [one, other].every((user) => this.block?.includes(user));
  }
}
