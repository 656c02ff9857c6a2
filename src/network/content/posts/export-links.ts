import { canViewPost } from '../../visibility/sql.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { ExportSource } from '../../model/export/exporter.ts';

/** A post or reaction by the user. The `other_…` columns identify the post it refers to, and are null if the user may not see that post. */
export interface ExportedAction {
  readonly place: string;
  readonly time: number;
  readonly other_handle: string | null;
  readonly other_place: string | null;
  /** Set for a remote post. Other servers can find it only by this. */
  readonly other_uri: string | null;
}

export const visiblePosts = `(${live}.posts other join ${live}.users author on author.id = other.author_id and ${canViewPost('$1', 'other')})`;
export const otherColumns = `author.handle as other_handle, other.place as other_place, other.remote::json ->> 'uri' as other_uri`;

export const selectActions = (
  table: string,
  time = 'mark.reacted_at',
  ...columns: string[]
) => `select ${['mark.place', ...columns].join(', ')}, ${time}::float8 as time, ${otherColumns}
  from ${live}.${table} mark join ${visiblePosts} on other.id = mark.post_id where mark.user_id = $1`;

export const exportedPostUrl = ({ publicUrl, numericIds }: ExportSource, handle: string, place: string) =>
  `${publicUrl}/@${handle}/${numericIds.formatPlace(place)}`;
export const targetPostUrl = (source: ExportSource, entry: ExportedAction) =>
  entry.other_uri ?? (entry.other_place && exportedPostUrl(source, entry.other_handle!, entry.other_place));
