import { Semaphore } from '../../platform/semaphore.ts';

/**
 * Limits concurrent sign-ups, because password hashing is expensive for the servers. It also acts as a barrier: otherwise the first users
 * would keep trying to follow users who do not exist yet.
 */
export class SignUps {
  private readonly semaphore: Semaphore;
  /** The indexes of users who have not signed up yet. */
  private readonly awaited: Set<number>;
  private readonly all: Promise<void>;
  private readonly onDone: () => void;
  private release = (): void => undefined;

  constructor(
    users: readonly number[],
    { concurrency, onDone, others }: { concurrency: number; onDone(done: number): void; others(): Promise<void> },
  ) {
    this.semaphore = new Semaphore(concurrency);
    this.onDone = () => onDone(users.length - this.awaited.size);
    this.awaited = new Set(users);
    this.all = new Promise((resolve) => (this.release = () => resolve(others())));
  }

  async run(user: number, signUp: () => Promise<void>): Promise<void> {
    try {
      await this.semaphore.run(signUp);
    } finally {
      this.markDone(user);
    }
    await this.all;
  }

  /** The user has signed up, or never will. */
  markDone(user: number): void {
    if (!this.awaited.delete(user)) return;
    this.onDone();
    if (this.awaited.size === 0) this.release();
  }
}
