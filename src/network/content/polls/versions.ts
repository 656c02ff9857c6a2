import { hash } from 'node:crypto';
import { readModelTable } from '../../model/declarations/table.ts';
import { rowsIfPostHas } from '../posts/parts.ts';
import type { PostContent } from '../posts/events.ts';

const toVersionRow = ({ postId, text, details }: PostContent) => ({
  post_id: postId,
  question: hash('sha256', JSON.stringify([text, details?.contentWarning, details?.media?.map(({ id }) => id)]), 'base64url'),
  poll: details?.poll ? JSON.stringify(details.poll) : null,
});

/**
 * Every version of each post with a poll. A vote is validated against the version at its log position, so batch boundaries do not matter.
 */
export const pollVersions = readModelTable({
  name: 'poll_versions',
  columns: {
    post_id: 'uuid not null',
    place: 'bigint not null',
    // A hash of everything that can pose the question: the text, the content warning and the images.
    question: 'text not null',
    // JSON. Null if the edit changed neither the options nor the end time.
    poll: 'text',
  },
  key: ['post_id', 'place'],
  addedBy: { PostCreated: rowsIfPostHas(['poll'], toVersionRow), PostEdited: toVersionRow },
  unless: 'not exists (select from schema.polls where polls.post_id = new.post_id and polls.place <= new.place)',
  removedBy: { PostDeleted: ({ postId }) => ({ post_id: postId }) },
  onAccountDeletion: 'in-batches',
});

/** An SQL expression for the poll, as jsonb, as it was just before `row`. The row needs the columns `post_id` and `place`. */
export const pollBefore = (schema: string, row: string): string => `(
  select earlier.poll::jsonb from ${schema}.poll_versions earlier
  where earlier.post_id = ${row}.post_id and earlier.place < ${row}.place and earlier.poll is not null order by earlier.place desc limit 1)`;

/** An SQL query for the positions of the edits that changed a poll's question or options. */
export const selectRewordings = (schema: string, post: string): string => `
  select place from (
    select *, lag(question) over (order by place) as former_question from ${schema}.poll_versions where post_id = ${post}) edit
  where question <> former_question or edit.poll::jsonb -> 'options' <> ${pollBefore(schema, 'edit')} -> 'options'`;
