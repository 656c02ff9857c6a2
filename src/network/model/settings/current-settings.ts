import { limits } from '../../../config/limits.ts';
import type { EventLog } from '../../../events/event-log.ts';
import type { StreamName } from '../../../events/ids.ts';
import { noSiblings, type Siblings } from '../../../gateway/siblings.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { AnyFollowedSetting, Stored } from './site-setting.ts';
import type { SystemCommit } from './system-stream.ts';

interface Ports {
  readonly log: EventLog;
  readonly clock: Clock;
  readonly siblings?: Siblings | undefined;
}

interface Entry<Value = unknown> {
  readonly setting: AnyFollowedSetting<Value>;
  readonly listeners: Set<(value: Value) => void>;
  stored: Stored<Value> | undefined;
}

/**
 * A gateway's copy of the followed settings. It shares the gateway's log subscription, so a setting changes before any later post is
 * delivered. That subscription pauses while the read model lags, so it also polls the log.
 */
export class CurrentSettings {
  readonly #ports: Ports;
  readonly #entries: ReadonlyMap<StreamName, Entry>;
  readonly #broadcast: (commit: SystemCommit) => Promise<void>;

  constructor(ports: Ports, settings: readonly AnyFollowedSetting[]) {
    this.#ports = ports;
    this.#entries = new Map(settings.map((setting) => [setting.stream, { setting, listeners: new Set(), stored: undefined }]));
    this.#broadcast = (ports.siblings ?? noSiblings).inEach('site setting', (commit: SystemCommit) => this.apply([commit]));
  }

  /** Needs no read. During an outage of the log, it is the last known value. */
  current<Value>(setting: AnyFollowedSetting<Value>): Value {
    const { stored } = this.#entryOf(setting);
    return stored ? stored.value : setting.untilLoaded;
  }

  /** Whether the setting has never been changed, or has not been loaded yet. */
  isUnset(setting: AnyFollowedSetting): boolean {
    return !this.#entryOf(setting).stored?.revision;
  }

  /**
   * Brings one setting up to date with the log.
   * @throws {LogUnavailable}
   */
  async refresh<Value>(setting: AnyFollowedSetting<Value>): Promise<Stored<Value>> {
    const entry = this.#entryOf(setting);
    update(entry, await setting.read(this.#ports.log, entry.stored));
    return entry.stored!;
  }

  /** Calls `listener` with each new value, including the first that is loaded. Returns a function that removes it. */
  onChange<Value>(setting: AnyFollowedSetting<Value>, listener: (value: Value) => void): () => void {
    const { listeners } = this.#entryOf(setting);
    listeners.add(listener);
    return () => void listeners.delete(listener);
  }

  /** @throws {LogUnavailable} after the other settings have been loaded. */
  async load(): Promise<void> {
    const results = await Promise.allSettled([...this.#entries.values()].map(({ setting }) => this.refresh(setting)));
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  }

  apply(commits: readonly SystemCommit[]): void {
    for (const commit of commits) {
      const entry = this.#entries.get(commit.stream);
      if (entry === undefined) continue;
      const next = entry.setting.apply(entry.stored ?? entry.setting.empty, commit);
      if (next.commit === commit.commit) update(entry, next);
    }
  }

  /** Applies a commit in all of this node's gateway processes. */
  async publish(commit: SystemCommit): Promise<void> {
    if (this.#entries.has(commit.stream)) await this.#broadcast(commit);
  }

  async poll(signal: AbortSignal): Promise<void> {
    const { log, clock } = this.#ports;
    let loadedAt: number | undefined;
    for (;;) {
      await clock.sleep(limits.siteSettingsPollMs, signal);
      if (signal.aborted) return;
      try {
        const end = (await log.tail())?.position.commit ?? 0;
        if (end !== loadedAt) await this.load();
        loadedAt = end;
      } catch {
        // The node reports an unavailable log, and the next round tries again.
      }
    }
  }

  #entryOf<Value>({ stream }: AnyFollowedSetting<Value>): Entry<Value> {
    const entry = this.#entries.get(stream);
    if (entry === undefined) throw new Error(`the setting "${stream}" is not followed: list it under "settings" in its feature.ts`);
    return entry as unknown as Entry<Value>;
  }
}

/** Reads, broadcasts and the subscription can arrive in any order. */
function update<Value>(entry: Entry<Value>, stored: Stored<Value>): void {
  if (entry.stored && stored.commit <= entry.stored.commit) return;
  entry.stored = stored;
  for (const listener of entry.listeners) listener(stored.value);
}
