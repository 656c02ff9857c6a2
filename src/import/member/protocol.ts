import type { CommandClient } from '../../actors/command-client.ts';
import type { MediaErrorCode } from '../../media/image.ts';
import type { Caption, Image, Purpose } from '../../network/model/values/image.ts';
import type { FailureCode } from '../../network/integration/import/failures.ts';
import type { ImportOptions, ImportReport } from '../../network/integration/import/importer.ts';
import type { UserId } from '../../events/ids.ts';
import type { AccountKey, Handle } from '../../platform/handle.ts';
import type { Queryable } from '../../projections/postgres/database.ts';
import type { PostId } from '../../network/model/values/post-id.ts';
import type { ImageUploader } from '../images/intake.ts';
import type { AccountListInput } from '../../network/federation/activities/list-import/service.ts';

// The messages between a gateway and the process that reads a member's archive. That process has no connections of its own.

export interface ReaderInput extends ImportOptions {
  readonly path: string;
  readonly id: UserId;
  readonly key: AccountKey;
  readonly handle: Handle;
  /** When the member signed up, in milliseconds since the epoch. */
  readonly joinedAt: number;
  /** The host of this site. */
  readonly host: string;
  readonly namespace: string;
  readonly federates: boolean;
  readonly isClosedSite: boolean;
  readonly mediaPerPost: number;
  readonly hasMediaStore: boolean;
}

export type ImageResult<Value> = { readonly value: Value } | { readonly rejected: MediaErrorCode };

/** What the reader asks the gateway to do. If one of these throws, the import ends. */
export interface GatewayCalls extends Pick<CommandClient, 'sendAll'>, Pick<Queryable, 'query'>, Pick<ImageUploader, 'findExistingPosts'> {
  waitForReadModels(): Promise<void>;
  /** For the member's own posts. */
  readPostTimes(): Promise<[PostId, number][]>;
  /** Returns false if the list was refused. */
  importAccountList(list: AccountListInput): Promise<boolean>;
  checkImage(path: string): Promise<ImageResult<void>>;
  uploadImage(path: string, caption: Caption, purpose: Purpose | undefined): Promise<ImageResult<Image>>;
}

/** What the reader found out without asking the gateway. */
export type ReaderResult = Pick<ImportReport, 'skipped' | 'narrowed' | 'ignored' | 'skippedAccounts' | 'unmatchedServer'>;

export type ToReader = { readonly input: ReaderInput } | { readonly id: number; readonly result: unknown };

export type FromReader =
  | { readonly id: number; readonly call: keyof GatewayCalls; readonly args: readonly unknown[] }
  | Pick<ImportReport, 'progress'>
  | ReaderResult
  | { readonly stopped: FailureCode }
  | { readonly failed: string };
