import { readBatches } from '../../model/export/batches.ts';
import { toCollectionFile } from '../../model/export/activity-streams.ts';
import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { exportedPostUrl } from '../posts/export-links.ts';
import { live } from '../../model/sql/live-schema.ts';
import { canViewPost } from '../../visibility/sql.ts';
import type { Poll } from '../../model/values/poll.ts';
import { isChosen } from './results.ts';

type Vote = { place: string; choices: number; poll: Poll; handle: string; post_place: string };

const ownVotes = `select votes.place, choices, posts.poll::json, author.handle, posts.place as post_place from ${live}.votes
  join ${live}.posts on posts.id = votes.post_id join ${live}.users author on author.id = posts.author_id
  where votes.user_id = $1 and ${canViewPost('$1')}`;

export async function* files(source: ExportSource): AsyncGenerator<ExportedFile> {
  yield toCollectionFile('votes.json', readBatches<Vote>(source, ownVotes), ({ choices, poll, handle, post_place }) => ({
    inReplyTo: exportedPostUrl(source, handle, post_place),
    choices: poll.options.filter((_, index) => isChosen(choices, index)),
  }));
}
