import type { Clock } from '../../platform/clock.ts';
import type { Random } from '../../platform/random.ts';
import { login, mutations } from './documents.ts';
import type { Mutation } from './documents.ts';
import { ConnectionFailed, createHttpClient } from './http-client.ts';
import type { GraphqlAnswer } from './http-client.ts';
import type { Measurements } from './measurements.ts';
import type { Records } from './records.ts';
import type { SignUps } from './sign-ups.ts';
import { subscribeToHome } from './subscription.ts';
import type { HomeSubscription } from './subscription.ts';

/** How long a client waits for an answer, and how long it repeats a command that was not answered. */
const answerMs = 15_000;
const repeatMs = 30_000;
const repeatAfterMs = 250;
/** What all write in the end, at the same time: it is no part of what is measured. */
const lastText = 'Good night';
/** How long somebody who is to be followed may take to sign up. Until then the question comes ever more seldom: it costs the servers too. */
const [signUpMs, signUpPauseMs] = [120_000, 5_000];

/** Errors after which the same command may be sent again. */
const passing = new Set(['TIMEOUT', 'OVERLOADED', 'NOT_CAUGHT_UP']);

/** What is no surprise: an earlier run opened the account, or somebody has still to sign up. */
const expected: Readonly<Partial<Record<Mutation, string>>> = { register: 'handle-taken', follow: 'user-not-found' };

/** What all users of a run share. */
export interface Run {
  readonly url: string;
  /** Different in each run: command ids begin with it. */
  readonly id: string;
  readonly everybody: readonly string[];
  readonly clock: Clock;
  readonly measurements: Measurements;
  readonly records: Records | undefined;
  readonly signUps: SignUps;
  /** Somebody stops the run. */
  readonly stopping: AbortSignal;
  /** Ends subscriptions. */
  readonly signal: AbortSignal;
}

/** The servers gave no useful answer. It is counted, and ends what the user was doing. */
export class OperationFailed extends Error {
  override readonly name = 'OperationFailed';
}

export interface Payload {
  readonly position: string | null;
  readonly token?: string | null;
  readonly post?: { readonly id: string } | null;
  readonly userErrors: readonly { readonly code: string; readonly message: string }[];
}

/** One user as a client knows it: its connections, its token, its subscription. */
export class Person {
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

  /** Follows also somebody who is still to sign up, in this program or in another. */
  async follow(handle: string): Promise<void> {
    const { clock, everybody } = this.run;
    const end = clock.monotonicMs() + signUpMs;
    for (let pauseMs = repeatAfterMs; ; pauseMs = Math.min(2 * pauseMs, signUpPauseMs)) {
      const { userErrors } = await this.command('follow', { handle });
      const isToCome = userErrors[0]?.code === 'user-not-found' && everybody.includes(handle);
      if (!isToCome || clock.monotonicMs() > end) return;
      await clock.sleep(pauseMs * (0.5 + this.random.float()));
    }
  }

  /** Resolves when the others of this program have signed up too. @throws {OperationFailed} */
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
    // An earlier run was here.
    else this.token = await this.signIn(account);
  }

  private async signIn(account: object): Promise<string> {
    const { login: signedIn } = await this.query(login, { input: account });
    const { token, position, userErrors } = signedIn as Payload;
    this.position = position ?? undefined;
    if (typeof token === 'string') return token;
    throw new Error(`${this.handle} exists and has another password (${userErrors[0]?.code}): run with another --seed`);
  }

  /** @throws {OperationFailed} */
  async query(document: string, variables: object): Promise<Record<string, unknown>> {
    const { data, errors = [] } = await this.ask(document, variables);
    const [error] = errors;
    if (error !== undefined) throw this.failure(error.extensions?.code ?? error.message);
    return data ?? {};
  }

  /** Repeats the command, always with the same id, until it has an answer: as a good client does. @throws {OperationFailed} */
  async command(mutation: Mutation, input: object, chosenId?: string): Promise<Payload> {
    const { clock, measurements, records, id } = this.run;
    const commandId = chosenId ?? `${id}-${this.number}-${++this.commands}`;
    const about = { handle: this.handle, commandId, type: mutation };
    for (const end = clock.monotonicMs() + repeatMs; ;) {
      const answer = await this.ask(mutations[mutation], { input: { ...input, commandId } }).catch((error: unknown) => {
        if (error instanceof OperationFailed) return undefined;
        throw error;
      });
      const payload = answer?.data?.[mutation] as Payload | null | undefined;
      const codes = (answer?.errors ?? []).map(({ extensions, message }) => extensions?.code ?? message);
      for (const code of codes) measurements.failed(code);
      const [refusal] = payload?.userErrors ?? [];
      if (refusal !== undefined && refusal.code !== expected[mutation]) measurements.refused(refusal.code);
      if (payload && codes.length === 0) {
        const outcome = refusal === undefined ? 'accepted' : 'rejected';
        records?.command({ ...about, outcome, ...(payload.position !== null && { position: payload.position }) });
        this.position = payload.position ?? this.position;
        return payload;
      }
      const isLasting = codes.some((code) => !passing.has(code));
      if (isLasting || clock.monotonicMs() > end) {
        records?.command({ ...about, outcome: 'unknown' });
        throw new OperationFailed(codes[0] ?? 'no answer');
      }
      await clock.sleep(repeatAfterMs * (0.5 + this.random.float()));
    }
  }

  subscribe(): HomeSubscription {
    const { url, clock, measurements, records, signal } = this.run;
    const subscriber = this.handle;
    if (this.subscribed !== undefined) return this.subscribed;
    if (this.token === undefined) throw new Error(`${subscriber} has to signUp() before it can subscribe()`);
    const since = this.position;
    records?.push({ kind: 'subscribed', subscriber, handle: subscriber, timeline: 'home', ...(since !== undefined && { since }) });
    this.subscribed = subscribeToHome({
      url,
      handle: subscriber,
      token: this.token,
      since,
      clock,
      signal,
      onPush({ node, repostedBy }) {
        const delayMs = clock.now() - Date.parse(node.createdAt);
        const isMeasured = repostedBy === null && node.text !== lastText;
        records?.push({ kind: 'pushed', subscriber, postId: node.id, ...(isMeasured && { createdAt: node.createdAt, delayMs }) });
        if (isMeasured) measurements.pushed(delayMs);
      },
      onBreak: (code) => measurements.failed(code),
    });
    return this.subscribed;
  }

  /** Entries come in order: who is pushed its own last post has all before it. Resolves with false when it does not come. */
  async awaitLastPush(timeoutMs: number): Promise<boolean> {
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
    await this.subscribed?.over;
  }

  private async ask(document: string, variables: object): Promise<GraphqlAnswer> {
    try {
      return await this.http.ask(document, variables, this.token, answerMs);
    } catch (error) {
      if (error instanceof ConnectionFailed) throw this.failure(error.code);
      throw error;
    }
  }

  private failure(code: string): OperationFailed {
    this.run.measurements.failed(code);
    return new OperationFailed(code);
  }
}
