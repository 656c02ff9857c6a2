import type { EventLog, RecordedCommit } from '../../../events/event-log.ts';
import type { Logger } from '../../../platform/logger.ts';
import type { LogFollower } from '../../feeds/timelines/log/ports.ts';
import { extensionStream } from './events.ts';
import { describeMissingExtension, readRequirement } from './requirement.ts';

interface Ports {
  readonly log: EventLog;
  readonly logger: Logger;
}

/** Knows whether this gateway lacks the required extension. It follows the gateway's log subscription, so posts need no extra read. */
export class RequirementWatcher implements LogFollower {
  readonly #ports: Ports;
  readonly #ownName: string | undefined;
  #commit = -1;
  #missing: string | null | undefined;

  constructor(ports: Ports, ownName: string | undefined) {
    this.#ports = ports;
    this.#ownName = ownName;
  }

  /** The name of the missing extension, or null. Undefined until the log has been read. */
  get missing(): string | null | undefined {
    return this.#missing;
  }

  async load(): Promise<void> {
    const { name, head } = await readRequirement(this.#ports.log);
    this.#update(name, head === 'no-stream' ? 0 : head.position.commit);
  }

  apply(commits: readonly RecordedCommit[]): void {
    const last = commits.findLast(({ stream }) => stream === extensionStream);
    if (last?.events[0].type === 'RequiredExtensionChanged') this.#update(last.events[0].name, last.commit);
  }

  #update(name: string | null, commit: number): void {
    if (commit <= this.#commit) return;
    this.#commit = commit;
    this.#missing = name === this.#ownName ? null : name;
    if (this.#missing !== null) this.#ports.logger.warn({}, describeMissingExtension('this gateway', this.#missing));
  }
}
