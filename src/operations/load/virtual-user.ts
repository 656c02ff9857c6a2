import { exponentialBackoffMs } from '../../platform/backoff.ts';
import type { Clock } from '../../platform/clock.ts';
import type { Random } from '../../platform/random.ts';
import { login, mutations, type Mutation } from './documents.ts';
import { ConnectionFailed, createHttpClient, type GraphqlResponse } from './http-client.ts';
import type { Measurements } from './measurements.ts';
import type { Records } from './records.ts';
import type { SignUps } from './sign-ups.ts';
import { subscribeToHome, type HomeSubscription } from './subscription.ts';

const requestTimeoutMs = 15_000;
const retryWindowMs = 30_000;
const retryDelayMs = 250;
/** Every subscriber posts this text at the end of the run. It is excluded from the measurements. */
const lastText = 'Good night';
/** How long to wait for a followee to sign up, and the maximum backoff between attempts. */
const [signUpMs, signUpPauseMs] = [120_000, 5_000];

const retryableCodes = new Set(['TIMEOUT', 'OVERLOADED', 'NOT_CAUGHT_UP']);

/** Expected rejections: an earlier run created the account, or the followee has not signed up yet. */
const expected: Readonly<Partial<Record<Mutation, string>>> = { register: 'handle-taken', follow: 'user-not-found' };

/** State shared by all users of a run. */
export interface Run {
  readonly url: string;
  /** A unique prefix for this run's command ids. */
  readonly id: string;
  readonly everybody: readonly string[];
  readonly clock: Clock;
  readonly measurements: Measurements;
  readonly records: Records | undefined;
  readonly signUps: SignUps;
  /** Aborts when the run is interrupted. */
  readonly stopping: AbortSignal;
  /** Ends subscriptions. */
  readonly signal: AbortSignal;
}

/** A request failed. The error has already been counted, and it ends the user's current action. */
export class OperationFailed extends Error {
  override readonly name = 'OperationFailed';
}

export interface Payload {
  readonly position: string | null;
  readonly token?: string | null;
  readonly post?: { readonly id: string } | null;
  readonly userErrors: readonly { readonly code: string; readonly message: string }[];
}

/** The client of one simulated user: its connections, token and subscription. */
export class VirtualUser {
  readonly handle: string;
  readonly number: number;
  readonly random: Random;
  private readonly run: Run;
  private readonly http: ReturnType<typeof createHttpClient>;
  private token: string | undefined;
  private position: string | undefined;
  private commands = 0;
  private subscribed: HomeSubscription | undefined;

  constructor(number: number, random: Random, run: Run) {
    this.handle = run.everybody[number]!;
    this.number = number;
    this.random = random;
    this.run = run;
    this.http = createHttpClient(run.url);
  }

  /** Retries if the followee has not signed up yet, in this process or another. */
  async follow(handle: string): Promise<void> {
    const { clock, everybody } = this.run;
    const end = clock.monotonicMs() + signUpMs;
    for (let attempt = 1; ; attempt++) {
      const { userErrors } = await this.command('follow', { handle });
      const isPending = userErrors[0]?.code === 'user-not-found' && everybody.includes(handle);
      if (!isPending || clock.monotonicMs() > end) return;
      await clock.sleep(exponentialBackoffMs(attempt, retryDelayMs, signUpPauseMs) * (0.5 + this.random.float()));
    }
  }

  /**
   * Resolves when all other users have signed up too.
   * @throws {OperationFailed}
   */
  async signUp(): Promise<void> {
    const { signUps, stopping } = this.run;
    await signUps.run(this.number, async () => {
      if (!stopping.aborted) await this.register();
    });
    if (stopping.aborted) throw new OperationFailed('stopped');
  }

  private async register(): Promise<void> {
    const account = { handle: this.handle, password: 'correct horse' };
    const registered = await this.command('register', account, `signup-${this.handle}`);
    if (typeof registered.token === 'string') this.token = registered.token;
    // The account exists from an earlier run.
    else this.token = await this.logIn(account);
  }

  private async logIn(account: object): Promise<string> {
    const { login: loggedIn } = await this.query(login, { input: account });
    const { token, position, userErrors } = loggedIn as Payload;
    this.position = position ?? undefined;
    if (typeof token === 'string') return token;
    throw new Error(`${this.handle} already exists with a different password (${userErrors[0]?.code}): run with another --seed`);
  }

  /** @throws {OperationFailed} */
  async query(document: string, variables: object): Promise<Record<string, unknown>> {
    const { data, errors = [] } = await this.request(document, variables);
    const [error] = errors;
    if (error !== undefined) throw this.failure(error.extensions?.code ?? error.message);
    return data ?? {};
  }

  /**
   * Sends a mutation, retrying transient failures with the same command id.
   * @throws {OperationFailed}
   */
  async command(mutation: Mutation, input: object, chosenId?: string): Promise<Payload> {
    const { clock, measurements, records, id } = this.run;
    const commandId = chosenId ?? `${id}-${this.number}-${++this.commands}`;
    const record = { handle: this.handle, commandId, type: mutation };
    for (const end = clock.monotonicMs() + retryWindowMs; ;) {
      const response = await this.request(mutations[mutation], { input: { ...input, commandId } }).catch((error: unknown) => {
        if (error instanceof OperationFailed) return undefined;
        throw error;
      });
      const payload = response?.data?.[mutation] as Payload | null | undefined;
      const codes = (response?.errors ?? []).map(({ extensions, message }) => extensions?.code ?? message);
      for (const code of codes) measurements.recordError(code);
      const [rejection] = payload?.userErrors ?? [];
      if (rejection !== undefined && rejection.code !== expected[mutation]) measurements.recordRejection(rejection.code);
      if (payload && codes.length === 0) {
        const outcome = rejection === undefined ? 'accepted' : 'rejected';
        records?.command({ ...record, outcome, ...(payload.position !== null && { position: payload.position }) });
        this.position = payload.position ?? this.position;
        return payload;
      }
      const isPermanent = codes.some((code) => !retryableCodes.has(code));
      if (isPermanent || clock.monotonicMs() > end) {
        records?.command({ ...record, outcome: 'unknown' });
        throw new OperationFailed(codes[0] ?? 'no response');
      }
      await clock.sleep(retryDelayMs * (0.5 + this.random.float()));
    }
  }

  subscribe(): HomeSubscription {
    const { url, clock, measurements, records, signal } = this.run;
    const subscriber = this.handle;
    if (this.subscribed !== undefined) return this.subscribed;
    if (this.token === undefined) throw new Error(`${subscriber} must call signUp() before subscribe()`);
    const since = this.position;
    records?.push({ kind: 'subscribed', subscriber, handle: subscriber, timeline: 'home', ...(since !== undefined && { since }) });
    this.subscribed = subscribeToHome({
      url,
      handle: subscriber,
      token: this.token,
      since,
      clock,
      signal,
      onEvent({ node, repostedBy }) {
        const delayMs = clock.now() - Date.parse(node.createdAt);
        const isMeasured = repostedBy === null && node.text !== lastText;
        records?.push({ kind: 'pushed', subscriber, postId: node.id, ...(isMeasured && { createdAt: node.createdAt, delayMs }) });
        if (isMeasured) measurements.recordDelivery(delayMs);
      },
      onDisconnect: (code) => measurements.recordError(code),
    });
    return this.subscribed;
  }

  /**
   * Posts a final message and waits for its subscription event. Events are ordered, so all earlier ones have then arrived. Returns false on
   * timeout.
   */
  async drainSubscription(timeoutMs: number): Promise<boolean> {
    const { clock, records } = this.run;
    if (this.subscribed === undefined) return true;
    const { post, position } = await this.command('createPost', { text: lastText });
    for (const end = clock.monotonicMs() + timeoutMs; this.subscribed.lastOwnId !== post?.id; await clock.sleep(50))
      if (clock.monotonicMs() > end) return false;
    if (position !== null) records?.push({ kind: 'until', subscriber: this.handle, position });
    return true;
  }

  async close(): Promise<void> {
    this.http.close();
    await this.subscribed?.closed;
  }

  private async request(document: string, variables: object): Promise<GraphqlResponse> {
    try {
      return await this.http.request(document, variables, this.token, requestTimeoutMs);
    } catch (error) {
      if (error instanceof ConnectionFailed) throw this.failure(error.code);
      throw error;
    }
  }

  private failure(code: string): OperationFailed {
    this.run.measurements.recordError(code);
    return new OperationFailed(code);
  }
}
