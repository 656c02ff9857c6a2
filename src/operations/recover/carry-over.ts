import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import { streamOwner, userStreamOf, type StreamName } from '../../events/ids.ts';
import { undoRuleOf } from '../../network/events.ts';
import type { AnyEvent, CarryOver, History, OtherStreams, Restriction, Withdrawal } from '../../network/model/declarations/undo-rule.ts';
import { GroupMembers } from './group-members.ts';
import { isImported } from './imports.ts';
import { authorOf, imposerOf, objectsTo, type Author, type Objection } from './objection.ts';

/** Events that a recovery appends, because undoing later ones would publish, open or revive something. */
export interface CarriedOver {
  readonly stream: StreamName;
  readonly rule: CarryOver | Restriction | Withdrawal;
  readonly events: readonly DomainEvent[];
  /** The commit in which a withdrawal was made. */
  readonly commit?: number;
  /** The authors of this restriction, or of the restrictions that the rule considered. */
  readonly authors: readonly Author[];
}

export interface Decided {
  /** In the order in which to append them. */
  readonly carriedOver: readonly CarriedOver[];
  /** What would have been carried over if the operator had not objected. */
  readonly undoneRestrictions: readonly CarriedOver[];
}

interface Undone {
  readonly rule: CarriedOver['rule'];
  readonly event: DomainEvent;
  readonly commit: RecordedCommit;
}

/** Finds the streams with omitted events whose rule can carry something over, and applies those rules. */
export class CarryOvers {
  readonly #streams = new Set<StreamName>();
  readonly #lostPosts = new Set<unknown>();
  readonly #groups = new GroupMembers();
  readonly #accounts: ReadonlyMap<StreamName, unknown>;
  #lastKept = 0;
  #lastOmitted = 0;

  /** `accounts` must have the users and channels of the point by the time that a commit is omitted. */
  constructor(accounts: ReadonlyMap<StreamName, unknown>) {
    this.#accounts = accounts;
  }

  keep({ stream, events, commit }: RecordedCommit): void {
    this.#lastKept = commit;
    for (const event of events) if (event.type === 'MessageSent') this.#groups.apply(event, streamOwner(stream)!, true);
  }

  omit(commit: RecordedCommit): void {
    const owner = streamOwner(commit.stream);
    this.#lastOmitted = commit.commit;
    for (const event of commit.events) {
      if (event.type === 'MessageSent') this.#groups.apply(event, owner!, false);
      if (event.type === 'MessageSent') this.#lostPosts.add(event.messageId);
      if (event.type === 'PostCreated') this.#lostPosts.add(event.postId);
    }
    if ((this.#isKept(commit.stream) || isClaim(commit)) && findUndone(commit).length > 0) this.#streams.add(commit.stream);
  }

  #isKept(stream: StreamName): boolean {
    return streamOwner(stream) === undefined || this.#accounts.has(stream);
  }

  async decide(log: EventLog, objection: Objection, signal: AbortSignal): Promise<Decided> {
    const [carriedOver, undoneRestrictions]: [CarriedOver[][], CarriedOver[][]] = [[], []];
    const departures = this.#groups.lastingDepartures();
    const others: OtherStreams = {
      hasAccount: (userId) => this.#accounts.has(userStreamOf(userId)),
      isLost: (postId) => this.#lostPosts.has(postId),
      membersBefore: (messageId) => departures.get(messageId),
    };
    const isObjectedTo = ({ rule, event, commit }: Undone) => 'describe' in rule && objectsTo(objection, commit, imposerOf(rule, event));
    for (const stream of this.#streams) {
      signal.throwIfAborted();
      const [kept, omitted]: [DomainEvent[], RecordedCommit[]] = [[], []];
      for await (const commits of log.read(stream))
        for (const commit of commits) {
          if (commit.commit <= this.#lastKept) kept.push(...commit.events);
          else if (commit.commit <= this.#lastOmitted) omitted.push(commit);
        }
      const history = { ...others, kept, later: omitted.flatMap(({ events }) => events) } as History;
      const undone = omitted.filter((commit) => this.#isKept(stream) || isClaim(commit)).flatMap(findUndone);
      const [accepted, objected] = [undone.filter((each) => !isObjectedTo(each)), undone.filter(isObjectedTo)];
      carriedOver.push(summarize(stream, accepted, history), repeat(stream, accepted, history));
      undoneRestrictions.push(summarize(stream, objected, history), repeat(stream, objected, history));
    }
    // Withdrawals come last, because nothing may follow the deletion of an account.
    const ordered = carriedOver.flat().toSorted((a, b) => (a.commit ?? 0) - (b.commit ?? 0));
    return { carriedOver: ordered, undoneRestrictions: undoneRestrictions.flat() };
  }
}

/** A claim belongs to a name, so it outlasts the account in whose stream it is. */
const isClaim = ({ events }: RecordedCommit): boolean => events[0].type === 'HandleClaimed';

function findUndone(commit: RecordedCommit): Undone[] {
  // A migration's deletion is undone with it, although it takes the form of a removal or a suspension.
  if (commit.events.some(({ type }) => type === 'DeletionDeferred')) return [];
  return commit.events.flatMap((event) => {
    const rule = undoRuleOf(event, commit.stream);
    return rule === 'harmless' || ('repeat' in rule && !rule.outlastsImport && isImported(commit)) ? [] : { rule, event, commit };
  });
}

/** Each of these rules decides on all of its events at once. */
function summarize(stream: StreamName, undone: readonly Undone[], history: History): CarriedOver[] {
  const groups = new Map<unknown, { readonly rule: CarryOver | Restriction; readonly members: Undone[] }>();
  for (const each of undone) {
    const { rule } = each;
    if ('carryOver' in rule && !groups.get(rule.carryOver)?.members.push(each)) groups.set(rule.carryOver, { rule, members: [each] });
  }
  return [...groups.values()].flatMap(({ rule, members }) => {
    const events = rule.carryOver(members.map(({ event }) => event) as AnyEvent[], history.kept, history) as DomainEvent[];
    return events.length > 0 ? { stream, rule, events, authors: members.flatMap(({ commit }) => authorOf(commit) ?? []) } : [];
  });
}

function repeat(stream: StreamName, undone: readonly Undone[], history: History): CarriedOver[] {
  const repeaters = new Map<unknown, ReturnType<Withdrawal['repeat']>>();
  return undone.flatMap(({ rule, event, commit }) => {
    if (!('repeat' in rule)) return [];
    if (!repeaters.has(rule.repeat)) repeaters.set(rule.repeat, rule.repeat(history));
    const events = repeaters.get(rule.repeat)!(event as AnyEvent) as DomainEvent[];
    return events.length > 0 ? { stream, rule, events, commit: commit.commit, authors: [authorOf(commit) ?? []].flat() } : [];
  });
}
