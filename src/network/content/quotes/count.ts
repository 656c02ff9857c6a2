import { live } from '../../model/live-schema.ts';
import { maySee } from '../../visibility/sql.ts';
import { loaderOfPosts } from '../threads/standing.ts';
import { isCutOff } from './queries.ts';

/** Counts the posts that `Post.quotes` lists for the viewer. */
export const loadQuoteCount = loaderOfPosts<{ readonly count: number }>(
  'quote-counts',
  `select (select count(*)::int from ${live}.quotes join ${live}.posts on posts.id = quotes.post_id
      where quotes.quoted_id = wanted.id and not ${isCutOff} and ${maySee('$2::uuid')}) as count
  from unnest($1::uuid[]) with ordinality as wanted (id, number) order by wanted.number`,
);
