import { Semaphore } from '../../platform/semaphore.ts';

/**
 * Limits concurrent sign-ups, because password hashing is expensive for the servers. It also acts as a barrier: otherwise the first users
 * would keep trying to follow users who do not exist yet.
 */
export class SignUps {
  private readonly semaphore: Semaphore;
  /** The indexes of users who have not signed up yet. */
  private readonly pending: Set<number>;
  private readonly barrier: Promise<void>;
  private readonly onDone: () => void;
  private release = (): void => undefined;

  constructor(
    users: readonly number[],
    { concurrency, onDone, others }: { concurrency: number; onDone(done: number): void; others(): Promise<void> },
  ) {
    this.semaphore = new Semaphore(concurrency);
    this.onDone = () => onDone(users.length - this.pending.size);
    this.pending = new Set(users);
    this.barrier = new Promise((resolve) => (this.release = () => resolve(others())));
  }

  async run(user: number, signUp: () => Promise<void>): Promise<void> {
    try {
      await this.semaphore.run(signUp);
    } finally {
      this.markDone(user);
    }
    await this.barrier;
  }

  /** Call this when a user has signed up or never will. */
  markDone(user: number): void {
    if (!this.pending.delete(user)) return;
    this.onDone();
    if (this.pending.size === 0) this.release();
  }
}
