import type { StarlingError } from './error.ts';
import type { FeedEvent, FeedEventType } from './events.ts';
import type { MigrateOptions, MigrationTotals } from './migrate.ts';
import type { MigrationRow, RowOfType } from './migration-rows.ts';
import type { FeedNotification } from './notifications.ts';

/** Returns a user's token, or null if nobody is logged in. It is called on first use, and again when Starling rejects the token. */
export type TokenProvider = () => string | null | Promise<string | null>;

export interface RetryOptions {
  /** The time limit of a request, including its retries. The default is 30,000. */
  readonly timeoutMs?: number | undefined;
  /** How many times to retry after a temporary failure. The default is 5. */
  readonly retries?: number | undefined;
}

export interface PartialDataOptions {
  /**
   * Accepts results in which some fields have failed and are null, and is called with their `errors`. Without this option, a request throws,
   * and a subscription delivers the event without reporting them.
   */
  readonly onPartialData?: ((error: StarlingError) => void) | undefined;
}

export interface ClientOptions extends RetryOptions, PartialDataOptions {
  /** Starling's URL, such as `http://localhost:8080`. */
  readonly url: string | URL;
  /** Without a token, the client is anonymous. A client belongs to one user, so create a new one when the user changes. */
  readonly token?: string | TokenProvider | null | undefined;
  readonly serverKey?: never;
}

export interface ServerClientOptions extends Omit<ClientOptions, 'token' | 'serverKey'> {
  /** One of `STARLING_SERVER_KEYS`. Never send it to a browser or an app. */
  readonly serverKey: string;
  readonly token?: never;
}

/** An operation as a plain string, a `TypedDocumentString` or a `TypedDocumentNode`. */
export type TypedDocument<Data, Variables> = ({ readonly kind: string } | { charAt(index: number): string }) & {
  readonly __apiType?: ((variables: Variables) => Data) | undefined;
};

export interface RequestOptions extends RetryOptions, PartialDataOptions {
  /** Aborting rejects the request with the signal's reason. A mutation may still take effect. */
  readonly signal?: AbortSignal | undefined;
  /** Chooses an operation, if the document has several. */
  readonly operationName?: string | undefined;
}

export interface SubscribeOptions extends PartialDataOptions {
  /** Aborting ends the iteration without an error. */
  readonly signal?: AbortSignal | undefined;
  /** Chooses an operation, if the document has several. */
  readonly operationName?: string | undefined;
  /**
   * Called when events may have been missed, so that you can query the data again. Later events wait for the promise that it returns.
   * Without this option, the iteration throws instead.
   */
  readonly onReset?: (() => unknown) | undefined;
  /** Called when the subscription starts, is interrupted or resumes. */
  readonly onConnectionChange?: ((isConnected: boolean) => void) | undefined;
}

/** The events of a subscription. Leaving a `for await` loop unsubscribes. */
export interface Subscription<Data> extends AsyncIterableIterator<Data> {
  /** Resolves when the server has started the subscription, or rejects if it ends before then. */
  readonly ready: Promise<void>;
}

export type WatchOptions = Omit<SubscribeOptions, 'onReset' | 'onConnectionChange'>;

/** The events of `watchPosts`. Leaving a `for await` loop unsubscribes. */
export interface PostWatch<Data> extends AsyncIterableIterator<Data> {
  /** Replaces the watched posts, of which there can be 1,000. You may still receive events for earlier ones. */
  setIds(ids: readonly string[]): void;
}

export interface UploadOptions extends Omit<RequestOptions, 'operationName' | 'onPartialData'> {
  /** Alt text. */
  readonly description?: string | undefined;
  /** The point to keep visible when the image is cropped. Both coordinates range from -1 to 1. */
  readonly focus?: { readonly x: number; readonly y: number } | undefined;
  readonly purpose?: 'post' | 'avatar' | 'header' | undefined;
  /** Receives numbers from 0 to 1 while the server transcodes a video or audio file. */
  readonly onProgress?: ((part: number) => void) | undefined;
}

export interface UploadedImage {
  readonly id: string;
  readonly url: string;
  readonly previewUrl: string;
  readonly width: number;
  readonly height: number;
  readonly animated: boolean;
  readonly blurhash: string;
  /** Present for video and audio, whose `url` is the poster. */
  readonly playback?: { readonly type: 'VIDEO' | 'AUDIO'; readonly url: string; readonly seconds: number };
  readonly description: string | null;
  readonly focus: { readonly x: number; readonly y: number } | null;
}

export interface EventsOptions<Type> extends FeedOptions {
  readonly types?: readonly Type[] | undefined;
  /** Selects the events of the user with this id. */
  readonly user?: string | undefined;
}

export interface NotificationsOptions extends FeedOptions {
  /** False leaves out the kinds that begin with `CHANNEL_`. */
  readonly includeChannels?: boolean | undefined;
  /** False leaves out the kinds `POST_REMOVED`, `POST_RESTORED`, `OWNERSHIP_TRANSFERRED` and `JOINED_BY_LINK`. */
  readonly includeModeration?: boolean | undefined;
  /** Also reads the kind `THREAD`, which takes the place of most `REPLY` and `CONVERSATION` notifications in followed threads. */
  readonly groupThreads?: boolean | undefined;
}

export interface FeedOptions {
  /** The `id` of the last item that you handled, or `now`. By default, the feed starts at the beginning. */
  readonly after?: string | null | undefined;
  /** Set this to false to stop at the end of the feed, instead of waiting for new items. */
  readonly follow?: boolean | undefined;
  /** Aborting ends the iteration without an error. */
  readonly signal?: AbortSignal | undefined;
}

/** The variables can be omitted if none of them is required. */
type Arguments<Variables, Options> =
  Record<string, never> extends Variables ? [variables?: Variables, options?: Options] : [variables: Variables, options?: Options];

// oxlint-disable-next-line typescript/no-explicit-any -- The result of a plain string is untyped, like that of `JSON.parse`.
type Untyped = any;

export interface Client {
  /**
   * Runs a query or a mutation, and returns its data. Queries reflect the client's earlier mutations.
   * @throws {StarlingError} if the response has `errors` that `onPartialData` does not accept, or a mutation has `userErrors`.
   */
  request<Data = Untyped, Variables = Record<string, unknown>>(
    document: TypedDocument<Data, Variables>,
    ...rest: Arguments<NoInfer<Variables>, RequestOptions>
  ): Promise<Data>;
  /** Starts a subscription, which resumes after a lost connection. */
  subscribe<Data = Untyped, Variables = Record<string, unknown>>(
    document: TypedDocument<Data, Variables>,
    ...rest: Arguments<NoInfer<Variables>, SubscribeOptions>
  ): Subscription<Data>;
  /** Keeps a changing list of posts current. The document must subscribe to `postStates(ids: $ids)`. */
  watchPosts<Data = Untyped, Variables = Record<string, unknown>>(
    document: TypedDocument<Data, Variables>,
    variables: NoInfer<Variables> & { readonly ids: readonly string[] },
    options?: WatchOptions,
  ): PostWatch<Data>;
  /** Uploads an image, a video or an audio file, and waits until it is ready. Use its `id` in a post, a direct message or a profile. */
  upload(image: Blob, options?: UploadOptions): Promise<UploadedImage>;
  /** The log position that queries reflect. It is undefined before the first write. */
  readonly position: string | undefined;
  /** Makes later queries reflect another client's `position`. An older or missing position has no effect. */
  advanceTo(position: string | null | undefined): void;
  /** Ends all subscriptions, and rejects pending and future requests with `CLOSED`. */
  close(): void;
}

export interface ServerClient extends Client {
  /** Returns a client that acts as a user from `ensureUser`. It shares this client's position, and is closed with it. */
  asUser(externalId: string | number): Client;
  /** Reads the event feed in order. Queries reflect the events that have been read. */
  events<Type extends FeedEventType = FeedEventType>(options?: EventsOptions<Type>): AsyncIterableIterator<FeedEvent<Type>>;
  /** Reads every user's notifications in order, with blocks, mutes and filters applied. */
  notifications(options?: NotificationsOptions): AsyncIterableIterator<FeedNotification>;
  /** Imports your existing data. Pass the users first, and the posts oldest first. It is safe to repeat, also after an error. */
  migrate<Type extends MigrationRow['type'] = MigrationRow['type']>(
    rows: Iterable<RowOfType<Type>> | AsyncIterable<RowOfType<Type>>,
    options?: NoInfer<MigrateOptions<RowOfType<Type>>>,
  ): Promise<MigrationTotals>;
}

export interface CreateClient {
  /** Creates a client for a product's server. */
  (options: ServerClientOptions): ServerClient;
  /** Creates a client for one user, or an anonymous client. */
  (options: ClientOptions): Client;
}
