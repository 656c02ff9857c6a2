import type { EventLog, RecordedCommit } from '../../../../events/event-log.ts';
import { streamOwner, userStreamOf, type StreamName } from '../../../../events/ids.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { ReportId } from '../../../model/values/report-id.ts';
import { appealDeadline, isInAppealPeriod } from '../../decisions/appeal-period.ts';
import { changesProfile, isStrike, type DecisionId, type ModerationDecided } from '../../decisions/events.ts';
import type { ReportMade } from '../../reports/events.ts';
import { findHeldEvents, type Claim, type HeldEvent, type ReportedVersions } from './held-events.ts';
import type { Hold } from './hold.ts';

// This applies the rule of `visibility/holds-sql.ts` to the log. Erasure spares the evidence of open reports, and of decisions that are
// under appeal or can still be appealed. A removed post needs no hold until its deletion is final. Memory use grows with the number
// of moderation cases, not with the log.

export interface Holds {
  /** Returns the holds that keep a personal field of an event from being erased. */
  keeping(commit: number, index: number, field: string): readonly Hold[];
  /** Returns the hold of a report or appeal that was committed after the tracked commits. */
  placedBy(commit: RecordedCommit): Hold | undefined;
}

interface Report extends ReportedVersions {
  readonly hold: Hold;
  /** Infinity while it is open. If two people close it concurrently, the later commit counts, as in the read model. */
  closedIn: number;
}

/** A decision whose appeal, if any, has not been decided. */
interface Strike {
  /** Null if the decision is about the account. */
  readonly postId: PostId | null;
  readonly changedProfile: boolean;
  readonly commit: number;
  readonly at: number;
  readonly until: number | null;
  isAppealed: boolean;
}

interface Account {
  readonly strikes: Map<DecisionId, Strike>;
  limitedBy?: DecisionId | null;
  suspendedBy?: DecisionId | null;
}

/** Derives the holds from the commits of a log, without the read models. */
export class HoldTracker {
  readonly #now: number;
  readonly #reports = new Map<ReportId, Report>();
  readonly #accounts = new Map<StreamName, Account>();

  /** Appeal deadlines are evaluated at `now`. */
  constructor(now: number) {
    this.#now = now;
  }

  /** Call this for every commit, in log order. */
  apply(commit: RecordedCommit): void {
    const account = this.#accounts.get(commit.stream);
    for (const event of commit.events) {
      if (event.type === 'ReportMade')
        this.#reports.set(event.reportId, {
          hold: holdOfReport(event),
          commit: commit.commit,
          versions: event.versions,
          closedIn: Infinity,
        });
      if (event.type === 'ReportClosed') this.#close(event.reportId, commit.commit);
      if (event.type === 'ModerationDecided') this.#decide(event, commit);
      // Deleting an account or a channel withdraws its appeals. Reports about it stay open.
      if (event.type === 'AccountDeleted') this.#accounts.delete(commit.stream);
      if (account === undefined) continue;
      const appealed = event.type === 'AppealMade' && account.strikes.get(event.decisionId);
      if (appealed) appealed.isAppealed = true;
      if (event.type === 'AppealAnswered') account.strikes.delete(event.decisionId);
      if (event.type === 'AccountUnlimited') account.limitedBy = null;
      if (event.type === 'AccountRestored') account.suspendedBy = null;
    }
  }

  /** Locates the evidence, by reading the streams of the users whom a hold concerns. */
  async finish(log: Pick<EventLog, 'read'>, signal: AbortSignal): Promise<Holds> {
    const found: HeldEvent[][] = [];
    for (const [userId, claims] of Map.groupBy(this.#claims(), ({ hold }) => hold.userId))
      found.push(await findHeldEvents(log.read(userStreamOf(userId)), claims, signal));
    const byCommit = Map.groupBy(found.flat(), ({ commit }) => commit);
    return {
      keeping: (commit, index, field) =>
        byCommit.get(commit)?.flatMap((held) => (held.index === index && (held.field ?? field) === field ? held.hold : [])) ?? [],
      placedBy: (commit) => this.#placedBy(commit),
    };
  }

  #close(id: ReportId, commit: number): void {
    const report = this.#reports.get(id);
    if (report) report.closedIn = commit;
  }

  #decide({ decisionId, postId, measures, until, reportIds }: ModerationDecided, { stream, commit, time }: RecordedCommit): void {
    if (isStrike(measures)) {
      const account: Account = this.#accounts.get(stream) ?? { strikes: new Map() };
      this.#accounts.set(stream, account);
      if (measures.includes('LIMIT')) account.limitedBy = decisionId;
      if (measures.includes('SUSPEND')) account.suspendedBy = decisionId;
      account.strikes.set(decisionId, { postId, changedProfile: changesProfile(measures), commit, at: time, until, isAppealed: false });
    }
    for (const id of reportIds) this.#close(id, commit);
  }

  *#claims(): Iterable<Claim> {
    const cases = Map.groupBy(this.#reports.values(), ({ hold }) => hold.postId ?? hold.userId);
    const openAt = (subject: string, commit: number) =>
      cases.get(subject)?.filter((report) => report.commit < commit && report.closedIn >= commit) ?? [];
    for (const subject of cases.keys()) {
      const reports = openAt(subject, Infinity);
      for (const { hold, commit } of reports) yield { hold, commit, reports };
    }
    for (const [stream, { strikes, limitedBy, suspendedBy }] of this.#accounts)
      for (const [id, { postId, changedProfile, commit, isAppealed, at, until }] of strikes) {
        const times = { at, until, isInEffect: id === limitedBy || id === suspendedBy };
        if (!isAppealed && !isInAppealPeriod(times, this.#now)) continue;
        const [userId, deadline] = [streamOwner(stream)!, appealDeadline(times)];
        const hold: Hold = isAppealed
          ? { kind: 'open-appeal', id, userId }
          : { kind: 'appeal-period', id, userId, ...(deadline !== null && { until: deadline }) };
        const reports = openAt(postId ?? userId, commit);
        if (postId !== null) yield { hold: { ...hold, postId }, commit, reports };
        else for (const report of reports) yield { hold, commit: report.commit, reports };
        if (changedProfile) yield { hold, commit, reports };
      }
  }

  #placedBy({ stream, events }: RecordedCommit): Hold | undefined {
    for (const event of events) {
      if (event.type === 'ReportMade') return holdOfReport(event);
      if (event.type !== 'AppealMade') continue;
      const strike = this.#accounts.get(stream)?.strikes.get(event.decisionId);
      if (strike)
        return { kind: 'open-appeal', id: event.decisionId, userId: streamOwner(stream)!, ...(strike.postId && { postId: strike.postId }) };
    }
    return undefined;
  }
}

function holdOfReport({ reportId, userId, postId }: ReportMade): Hold {
  return { kind: 'open-report', id: reportId, userId, ...(postId && { postId }) };
}
