import DataLoader from 'dataloader';
import { plainArray } from '../../../projections/postgres/database.ts';
import type { Context } from '../context.ts';
import type { PostId } from '../values/post-id.ts';

/** Creates a batched read of one row per post. In the SQL, `$1` is the array of post ids and `$2` is the viewer. */
export function createPostLoader<Row extends object>(name: string, text: string) {
  return (post: PostId, { loaders, services, viewerId }: Context): Promise<Row> => {
    const read = (posts: readonly PostId[]) => services.database.query<Row>({ name, text, values: [plainArray(posts), viewerId] });
    return loaders.once(name, () => new DataLoader(read)).load(post);
  };
}
