import { limits } from '../../../config/limits.ts';
import type { RecordedCommit } from '../../../events/event-log.ts';
import type { DomainEvent, EventType } from '../../../events/event-types.ts';
import type { LogId, StreamName } from '../../../events/ids.ts';
import { formatPosition } from '../../../events/position.ts';
import { isRedacted } from '../../../events/redaction.ts';
import { toIsoTime } from '../../../platform/iso-time.ts';
import type { PublicEvent, PublicEventContext } from '../../model/declarations/public-event.ts';
import type { Cursors, Point } from './cursor.ts';
import { externalIdAt, type Owner, type Owners } from './owners.ts';
import { PageWriter } from './page.ts';
import { isChannelId } from '../../model/values/channel.ts';

export interface PagePorts extends Pick<PublicEventContext, 'isPostOf'> {
  readonly logId: LogId;
  readonly cursors: Cursors;
  readonly owners: Owners;
  readonly hideForgottenHandles: (commits: readonly RecordedCommit[]) => Promise<ReadonlyMap<RecordedCommit, readonly DomainEvent[]>>;
}

export interface PageOptions {
  readonly declarations: ReadonlyMap<EventType, readonly PublicEvent[]>;
  readonly stream: StreamName | undefined;
  readonly limit: number;
  readonly bytesMax: number;
}

interface Match extends Point {
  readonly commit: RecordedCommit;
  readonly declaration: PublicEvent;
  readonly owner: Owner;
}

/** Converts commits to public events until a limit is reached. */
export class PageBuilder {
  readonly writer = new PageWriter();
  /** Every matching event up to this point has been added. */
  reached: Point;
  isFull = false;
  readonly #ports: PagePorts;
  readonly #options: PageOptions;
  #scanned = 0;

  constructor(ports: PagePorts, options: PageOptions, after: Point) {
    this.#ports = ports;
    this.#options = options;
    this.reached = after;
  }

  async add(commits: readonly RecordedCommit[]): Promise<void> {
    const last = commits.at(-1);
    if (last === undefined) return;
    const { isPostOf, owners, hideForgottenHandles } = this.#ports;
    const matches = this.#match(commits);
    await owners.complete(matches);
    const hidden = await hideForgottenHandles(matches.map(({ commit }) => commit));
    for (const match of matches) {
      const { commit, index, declaration } = match;
      const events = hidden.get(commit) ?? commit.events;
      const data = declaration.toData(events[index]!, { time: commit.time, events, isPostOf });
      const json = this.#serialize(match, data instanceof Promise ? await data : data, hidden.has(commit) || isRedacted(commit));
      this.isFull = !this.writer.add(json, this.#options.bytesMax);
      if (this.isFull) return;
      this.reached = match;
    }
    this.isFull = this.writer.events.length === this.#options.limit;
    if (this.isFull) return;
    this.reached = { commit: last, index: last.events.length - 1 };
    this.#scanned += commits.length;
    this.isFull = this.#scanned >= limits.feedScanCommitsMax;
  }

  #match(commits: readonly RecordedCommit[]): Match[] {
    const { declarations, stream, limit } = this.#options;
    const matches: Match[] = [];
    for (const commit of commits) {
      if (stream !== undefined && commit.stream !== stream) continue;
      // The previous page may have ended within a commit.
      for (let index = commit === this.reached.commit ? this.reached.index + 1 : 0; index < commit.events.length; index += 1) {
        const event = commit.events[index]!;
        const declaration = declarations
          .get(event.type)
          ?.find((each) => fitsStream(each, commit.stream) && (each.when?.(event, commit) ?? true));
        if (declaration === undefined) continue;
        const owner = this.#ports.owners.of(commit.stream);
        if (owner !== undefined) matches.push({ commit, index, declaration, owner });
        if (this.writer.events.length + matches.length === limit) return matches;
      }
    }
    return matches;
  }

  /** Only `externalId` and `data` can need escaping, so the other fields skip the slower `JSON.stringify`. */
  #serialize(match: Match, data: object, redacted: boolean): string {
    const { cursors, logId } = this.#ports;
    const { commit, index, declaration, owner } = match;
    const externalId = externalIdAt(owner, commit.commit);
    const position = formatPosition({ logId, commit: commit.commit, index });
    const head = `{"id":"${cursors.format(match)}","type":"${declaration.type}","time":"${toIsoTime(commit.time)}","position":"${position}`;
    const flag = redacted ? ',"redacted":true' : '';
    return `${head}","userId":"${owner.userId}","externalId":${externalId ? JSON.stringify(externalId) : 'null'},"data":${JSON.stringify(data)}${flag}}`;
  }
}

/** Channels reuse the events of accounts, which a consumer must not take for those of a user. */
function fitsStream({ type, ofChannels }: PublicEvent, stream: StreamName): boolean {
  return ofChannels === 'too' || Boolean(ofChannels) === isChannelId(stream.slice('user-'.length)) || type.startsWith('internal.');
}
