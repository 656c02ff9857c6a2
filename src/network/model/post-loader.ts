import DataLoader from 'dataloader';
import { plainArray } from '../../projections/postgres/database.ts';
import type { Context } from './context.ts';
import type { PostId } from './post-id.ts';

/** Reads one row for each post that an operation asks about. In `text`, `$1` are the posts, and `$2` is the viewer. */
export function loaderOfPosts<Row extends object>(name: string, text: string) {
  return (post: PostId, { loaders, services, viewerId }: Context): Promise<Row> => {
    const read = (posts: readonly PostId[]) => services.database.query<Row>({ name, text, values: [plainArray(posts), viewerId] });
    return loaders.once(name, () => new DataLoader(read)).load(post);
  };
}
