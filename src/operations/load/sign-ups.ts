import { Semaphore } from '../../platform/semaphore.ts';

/**
 * Users sign up a few at a time, since hashing their passwords keeps servers busy. Each goes on when all have:
 * otherwise the first ones would ask again and again for those whom they want to follow.
 */
export class SignUps {
  private readonly places: Semaphore;
  /** The numbers of users. */
  private readonly awaited: Set<number>;
  private readonly all: Promise<void>;
  private readonly onDone: () => void;
  private allAreThere = (): void => undefined;

  constructor(
    users: readonly number[],
    { together, onDone, others }: { together: number; onDone(done: number): void; others(): Promise<void> },
  ) {
    this.places = new Semaphore(together);
    this.onDone = () => onDone(users.length - this.awaited.size);
    this.awaited = new Set(users);
    this.all = new Promise((resolve) => (this.allAreThere = () => resolve(others())));
  }

  async run(user: number, signUp: () => Promise<void>): Promise<void> {
    try {
      await this.places.run(signUp);
    } finally {
      this.doNotAwait(user);
    }
    await this.all;
  }

  /** The user has signed up, or never will. */
  doNotAwait(user: number): void {
    if (!this.awaited.delete(user)) return;
    this.onDone();
    if (this.awaited.size === 0) this.allAreThere();
  }
}
