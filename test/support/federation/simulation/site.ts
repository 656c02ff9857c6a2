import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import assert from 'node:assert/strict';
import type { Link } from './link.ts';
import { createFreshData, freshData } from '../../fresh-data.ts';
import { runRechecks } from '../rechecks.ts';
import { signUp } from '../../user-client.ts';
import { startFederatedSystem, type FederatedSystem } from '../system.ts';
import { runCommand } from '../../command-line.ts';
import { postgresFolder } from '../../../../src/platform/disk/data-directory.ts';
import type { Context } from '../../../../src/network/model/context.ts';
import { isFederating } from '../../../../src/network/federation/server/services.ts';
import { userIdOf } from '../../../../src/events/ids.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import type { OperationName } from '../../../../src/operations/control/protocol.ts';
import { quiet } from '../../archives.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { waitForLogTail } from '../../../../src/network/model/read-your-writes.ts';
import { canViewPost } from '../../../../src/network/visibility/sql.ts';

/** One Starling of the simulation. Users are named by their full address, as in `ada@127.0.0.1:4001`. */
export class SimulatedSite {
  readonly link: Link;
  readonly host: string;
  readonly users: readonly string[];
  system!: FederatedSystem;
  readonly #peers: readonly string[];
  readonly #folder: string;
  #generation = 0;

  constructor(link: Link, peers: readonly string[], folder: string, names: readonly string[]) {
    [this.link, this.#peers, this.#folder, this.host] = [link, peers, folder, new URL(link.origin).host];
    this.users = names.map((name) => `${name}@${this.host}`);
  }

  get #data(): string {
    return join(this.#folder, `data-${this.#generation}`);
  }

  async create(): Promise<void> {
    await createFreshData(this.#data);
    await this.#start();
    // Otherwise the comparison that follows a first start would repair what the first fault has left.
    await this.system.settled();
    await runRechecks(this.system);
    await signUp(this.system.urls[0], ...this.users.map((user) => this.handleOf(user)));
  }

  async #start(federation = true): Promise<void> {
    this.system = await startFederatedSystem(this.#peers, {
      data: this.#data,
      publicUrl: this.link.origin,
      port: '0',
      federation: String(federation),
      secondGateway: true,
    });
    await this.system.caughtUp();
    this.link.target = this.system.urls[0];
  }

  async stop(): Promise<void> {
    this.link.target = undefined;
    await this.system?.stop();
  }

  async restart({ federation }: { readonly federation: boolean }): Promise<void> {
    await this.stop();
    await this.#start(federation);
  }

  get isFederating(): boolean {
    return isFederating(this.system.services);
  }

  async loseDatabase(): Promise<void> {
    await this.stop();
    await this.#startWithEmptyDatabase();
  }

  /** Returns a function that restores the backup. */
  async backUp(): Promise<() => Promise<void>> {
    const file = join(this.#folder, `backup-${await this.lastCommit()}-${this.#generation}`);
    await this.runOperation('backup', { file });
    return async () => {
      await this.stop();
      this.#generation += 1;
      assert.equal(await runCommand(['restore', file, '--data', this.#data, '--log-level', 'error']), 0);
      await this.#startWithEmptyDatabase();
    };
  }

  /** Copying a prepared database is faster than creating one. */
  async #startWithEmptyDatabase(): Promise<void> {
    await rm(join(this.#data, postgresFolder), { recursive: true, force: true });
    await rename(join(await freshData('empty'), postgresFolder), join(this.#data, postgresFolder));
    await this.#start();
  }

  handleOf(user: string): string {
    return user.replace(`@${this.host}`, '');
  }

  as(user: string): Context {
    const { services } = this.system;
    const viewerId = userIdOf(this.handleOf(user) as AccountKey, services.namespace);
    const clientInfo = { address: '', publicUrl: this.link.origin };
    return { services, session: null, hasServerKey: false, viewerId, clientInfo, loaders: new services.Loaders(services, viewerId) };
  }

  runOperation(job: OperationName, args: Record<string, unknown>): Promise<unknown> {
    return this.system.runOperation({ job, arguments: args }, quiet);
  }

  async lastCommit(): Promise<number> {
    return (await this.system.services.logTail())!.commit;
  }

  query<Row extends object>(text: string, ...values: unknown[]): Promise<Row[]> {
    return this.system.services.database.query<Row>({ text, values });
  }

  /** Ends the backoff of the tasks that failed during an outage. */
  async retryTasks(): Promise<void> {
    await this.query('update starling.federation_tasks set due_at = now() where attempts > 0');
    this.system.services.federation.wakeUps.dispatchEvent(new Event('tasks'));
  }

  #address(user: string): string {
    return `(select case when host is null then handle || '@${this.host}' else handle end from ${live}.users where id = ${user})`;
  }

  async readFollows(): Promise<{ follower: string; followee: string }[]> {
    await waitForLogTail(this.system.services);
    return this.query(`select ${this.#address('follower')} as follower, ${this.#address('followee')} as followee from ${live}.follows`);
  }

  /** The follows of a local user. A follow that ends and begins again gets another `place`. */
  async readFollowers(user: string): Promise<{ follower: string; place: string }[]> {
    await waitForLogTail(this.system.services);
    return this.query(
      `select ${this.#address('follower')} as follower, place from ${live}.follows where followee = $1`,
      this.as(user).viewerId,
    );
  }

  async readBlocks(): Promise<{ blocker: string; blocked: string }[]> {
    await waitForLogTail(this.system.services);
    return this.query(`select ${this.#address('blocker')} as blocker, ${this.#address('blocked')} as blocked from ${live}.blocks`);
  }

  /** The profiles of the users who share a follow with a user of this site. */
  async readProfiles(): Promise<{ user: string; bio: string }[]> {
    await waitForLogTail(this.system.services);
    return this.query(`select ${this.#address('profile.id')} as user, bio from ${live}.users profile
      where host is null or exists (select from ${live}.follows where profile.id in (follower, followee))`);
  }

  /** Every stored post, and the local users who can read it. */
  async readPosts(): Promise<{ id: string; text: string; warning: string | null; author: string; readers: string[] }[]> {
    await waitForLogTail(this.system.services);
    return this.query(`select id, text, content_warning as warning, ${this.#address('author_id')} as author,
        array(select reader.handle || '@${this.host}' from ${live}.users reader where reader.host is null and ${canViewPost('reader.id')}) as readers
      from ${live}.posts order by place`);
  }
}
