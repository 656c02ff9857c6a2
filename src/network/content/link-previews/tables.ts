import type { StateTableSql } from '../../../projections/migrate-schema.ts';
import { readModelTable } from '../../model/declarations/table.ts';

/** Where the log has the preview of each version of a post. It stores no text: the current preview is a column of `posts`. */
export const previewVersions = readModelTable({
  name: 'preview_versions',
  columns: { post_id: 'uuid not null', version: 'int not null', place: 'bigint not null' },
  key: ['post_id', 'version'],
  addedBy: { LinkPreviewAttached: ({ postId, version }) => ({ post_id: postId, version }) },
  onAccountDeletion: { keepBecause: 'a report may need the preview as it was' },
});

/** The posts whose link is no longer fetched, because the author has removed their preview. */
export const removedPreviews = readModelTable({
  name: 'removed_previews',
  columns: { author_id: 'uuid not null', post_id: 'uuid not null', place: 'bigint not null' },
  key: ['author_id', 'post_id'],
  addedBy: { LinkPreviewRemoved: ({ postId }, { user }) => ({ author_id: user, post_id: postId }) },
  removedBy: { PostDeleted: ({ postId }, { user }) => ({ author_id: user, post_id: postId }) },
  onAccountDeletion: { deleteBy: ['author_id'] },
});

export const previewStateTables: StateTableSql = {
  name: 'link previews',
  schema: 'starling',
  sql: `
create table if not exists starling.preview_jobs (
  id uuid primary key default gen_random_uuid(),
  user_id uuid not null,
  post_id uuid not null,
  -- The log position of the post or edit.
  place bigint not null,
  host text not null,
  -- The public URL under which the author reached this site.
  site text not null,
  attempts integer not null default 0,
  due_at timestamptz not null default now(),
  expires_at timestamptz not null);
create index if not exists preview_jobs_by_user on starling.preview_jobs (user_id);
create index if not exists preview_jobs_by_due on starling.preview_jobs (due_at);
create table if not exists starling.preview_fetches (
  id uuid primary key default gen_random_uuid(),
  url_hash bytea not null,
  user_id uuid not null,
  host text not null,
  fetched_at timestamptz not null default now(),
  -- Null if the page has no preview.
  page json,
  -- Null while the fetch is in progress, and if it failed temporarily.
  cached_until timestamptz,
  expires_at timestamptz not null);
create index if not exists preview_fetches_by_url on starling.preview_fetches (url_hash);
create index if not exists preview_fetches_by_user on starling.preview_fetches (user_id, fetched_at);
create index if not exists preview_fetches_by_host on starling.preview_fetches (host, fetched_at);`,
};
