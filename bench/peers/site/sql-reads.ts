import { actorsMax, groupedKinds, groupedRowsMax, groupPeriodMs } from './site-peer.ts';

// `$1` is always the viewer. `offset 0` keeps a lookup by key from becoming a scan of all the viewer's rows, or of a whole table.

/** Users also follow themselves. */
const reads = (user: string) => `exists (select from follows where follower = $1 and followee = ${user} offset 0)`;
const follows = (user: string) => `${user} <> $1 and ${reads(user)}`;
const reacted = (table: string) => `exists (select from ${table} where user_id = $1 and ${table}.post = post.number offset 0)`;
const userWith = (id: string) => `lateral (select handle, name from users where id = ${id} offset 0)`;
const postWith = (number: string) => `lateral (select * from posts where number = ${number} offset 0) post`;

/** Selects a `PostRow` from `post` and `authors`. */
export const postColumns = `post.id, path, text, post.created_at, reply_count, repost_count, like_count,
  like_count > 0 and ${reacted('likes')} as liked, repost_count > 0 and ${reacted('reposts')} as reposted,
  author_id, author.handle, author.name, ${follows('author_id')} as followed,
  parent_id, parent_author_id, parent_author.handle as parent_handle, parent_author.name as parent_name`;

export const authors = `left join ${userWith('author_id')} author on true left join ${userWith('parent_author_id')} parent_author on true`;

/** A reply appears only if the viewer wrote it, or also follows the user whom it addresses. */
const belongsInHome = `(parent_author_id is null or author_id = $1 or ${reads('parent_author_id')})`;

/** Merges the followees' newest entries from covering indexes, and then reads only the rows of the page. */
export const selectHome = (count: number): string => `
  select entry, reposter.handle as reposter_handle, reposter.name as reposter_name, ${postColumns} from (
    select newest.* from follows followed cross join lateral (
      (select number as entry, number, null::uuid as reposted_by from posts
        where author_id = followed.followee and ${belongsInHome} order by number desc limit ${count})
      union all
      (select number, post, user_id from reposts where user_id = followed.followee and not exists (
          select from posts where number = reposts.post and created_at > reposts.created_at - interval '1 day'
            and ${reads('author_id')} and ${belongsInHome} offset 0)
        order by number desc limit ${count})
    ) newest where followed.follower = $1 order by entry desc limit ${count}
  ) page cross join ${postWith('page.number')} ${authors} left join ${userWith('reposted_by')} reposter on true
  order by entry desc`;

export const selectPosts = `select ${postColumns} from posts post ${authors} where number = any($2::bigint[])`;

/** '0' is the character after '/'. */
export const selectThread = (count: number): string => `
  select ${postColumns}, thread_reply_count from (select path as opened from posts where number = $2) start cross join lateral (
    select * from posts where number = any(string_to_array(opened, '/')::bigint[])
    union all (select * from posts where parent_id is not null and path > opened and path < opened || '0' order by path limit ${count})
  ) post ${authors} order by path`;

export const selectNotifications = (count: number): string => `
  select page.number as entry, kind, page.created_at as notified_at, page.number > (select read_up_to from users where id = $1) as is_new, member_count,
    (select json_agg(json_build_array(actor, handle, name, ${follows('actor')})) from unnest(actors) actor, ${userWith('actor')} sender) as actors,
    (select text from posts where id = post.parent_id) as parent_text, ${postColumns}
  from (select kind, post, max(number) as number, max(created_at) as created_at, count(*)::int as member_count, (array_agg(actor order by number desc))[:${actorsMax}] as actors
    from (select * from notifications where recipient = $1 order by number desc limit ${groupedRowsMax}) recent
    group by kind, post, case when kind = any('{${groupedKinds.join()}}') then date_bin('${groupPeriodMs} ms', created_at, 'epoch') else created_at end
    order by 3 desc limit ${count}) page
  left join ${postWith('page.post')} on true ${authors}
  order by entry desc`;
