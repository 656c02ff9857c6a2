import type { RecordedCommit } from '../../../events/event-log.ts';
import type { EventType } from '../../../events/event-types.ts';
import { userOfStream } from '../../../events/ids.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import { limits } from '../../../limits.ts';
import type { CaughtUp } from '../../../projections/runner/caught-up.ts';
import type { Sessions } from '../../../gateway/sessions/sessions.ts';
import type { Retry } from '../../../gateway/live/retry.ts';

interface Ports {
  readonly caughtUp: CaughtUp;
  readonly sessions?: Pick<Sessions, 'checkAgain'>;
}

/** Waits until the read model knows what the feed delivers, and tells the sessions then whom the log has logged out. */
export class CatchUp {
  readonly #ports: Ports;
  readonly #retry: Retry;
  readonly #closing: AbortSignal;

  constructor(ports: Ports, retry: Retry, closing: AbortSignal) {
    this.#ports = ports;
    this.#retry = retry;
    this.#closing = closing;
  }

  async reach(position: Position): Promise<void> {
    await this.#retry('wait for the read model', async () => {
      while (!this.#closing.aborted && !(await this.#ports.caughtUp.waitFor(['network'], position, limits.caughtUpTimeoutMs, true)));
    });
  }

  /** Sessions may have been looked up before the read model knew that something from before the start of the feed had ended them. */
  async begin(start: Position): Promise<void> {
    if (start.commit > 0) await this.reach(start);
    this.#ports.sessions?.checkAgain();
  }

  /** `end`: of the commits. */
  async logOut(commits: readonly RecordedCommit[], end: Position): Promise<void> {
    const users = loggedOutBy(commits);
    if (users.size === 0) return;
    await this.reach(end);
    this.#ports.sessions?.checkAgain(users);
  }
}

const endsSessions: ReadonlySet<EventType> = new Set(['PasswordChanged', 'SessionsEnded', 'AccountSuspended', 'AccountDeleted']);

function loggedOutBy(commits: readonly RecordedCommit[]): ReadonlySet<UserId> {
  const users = new Set<UserId>();
  for (const { stream, events } of commits) {
    if (!events.some(({ type }) => endsSessions.has(type))) continue;
    const user = userOfStream(stream);
    if (user !== undefined) users.add(user);
  }
  return users;
}
