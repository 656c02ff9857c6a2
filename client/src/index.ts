import { createClientFactory } from './client.ts';
import type { CreateClient } from './types.ts';

export { StarlingError } from './error.ts';
export type { GraphqlError, UserError } from './error.ts';
export type { FeedEvent, FeedEventType, FeedPage } from './events.ts';
export type { MigrateOptions, MigrationTotals } from './migrate.ts';
export type { MigrationRow } from './migration-rows.ts';
export type { FeedNotification } from './notifications.ts';
export type {
  Client,
  ClientOptions,
  EventsOptions,
  FeedOptions,
  NotificationsOptions,
  PostWatch,
  RequestOptions,
  ServerClient,
  ServerClientOptions,
  SubscribeOptions,
  Subscription,
  TypedDocument,
  UploadedImage,
  UploadOptions,
  WatchOptions,
} from './types.ts';

export const createClient: CreateClient = createClientFactory((url, protocol) => new WebSocket(url, protocol));
