import { limits } from '../../../config/limits.ts';
import type { EventLog, RecordedCommit } from '../../../events/event-log.ts';
import { noSiblings, type Siblings } from '../../../gateway/siblings.ts';
import type { Clock } from '../../../platform/clock.ts';
import { membersOnlyStream } from './events.ts';
import { readMembersOnly, type MembersOnlySetting } from './setting.ts';

interface Ports {
  readonly log: EventLog;
  readonly clock: Clock;
  readonly siblings?: Siblings;
}

/**
 * A gateway's copy of the setting. It follows the gateway's log subscription, so it changes before any later post is delivered. That
 * subscription pauses while the read model lags, so the watcher also polls the stream's head.
 */
export class MembersOnlyWatcher {
  /** Applies a change in all of this node's gateway processes. */
  readonly broadcast: (setting: MembersOnlySetting) => Promise<void>;
  readonly #ports: Ports;
  readonly #listeners = new Set<() => void>();
  #setting: MembersOnlySetting = { isOn: true, commit: -1 };

  constructor(ports: Ports) {
    this.#ports = ports;
    this.broadcast = (ports.siblings ?? noSiblings).inEach('members only', (setting: MembersOnlySetting) => this.#update(setting));
  }

  /** True until the log has been read. During an outage of the log, it is the last known value. */
  get isOn(): boolean {
    return this.#setting.isOn;
  }

  /** Calls `listener` whenever the site becomes members-only. Returns a function that removes it. */
  onEnabled(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** @throws {LogUnavailable} */
  async load(): Promise<void> {
    this.#update(await readMembersOnly(this.#ports.log));
  }

  apply(commits: readonly RecordedCommit[]): void {
    for (const { stream, commit, events } of commits)
      if (stream === membersOnlyStream) this.#update({ isOn: events[0].type !== 'MembersOnlyDisabled', commit });
  }

  async poll(signal: AbortSignal): Promise<void> {
    const { log, clock } = this.#ports;
    for (;;) {
      await clock.sleep(limits.membersOnlyPollMs, signal);
      if (signal.aborted) return;
      try {
        const head = await log.head(membersOnlyStream, { allowStale: true });
        if ((head === 'no-stream' ? 0 : head.position.commit) > this.#setting.commit) await this.load();
      } catch {
        // The node reports an unavailable log, and the next round tries again.
      }
    }
  }

  #update(setting: MembersOnlySetting): void {
    if (setting.commit <= this.#setting.commit) return;
    this.#setting = setting;
    if (setting.isOn) for (const listener of this.#listeners) listener();
  }
}
