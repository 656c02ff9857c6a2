import { authors, postColumns } from './sql-reads.ts';

// Each write is one statement, which also returns what the website shows next. `$1` is always the viewer.

export const insertLike = `
  with post as (select id, number, author_id, like_count from posts where id = $2),
  added as (insert into likes select $1, number from post on conflict do nothing returning *),
  counted as (update posts set like_count = like_count + 1 from added where number = added.post returning like_count),
  notified as (insert into notifications select author_id, 'LIKE', $1, number from post, added where author_id <> $1),
  published as (insert into outbox (type, payload) select 'PostLiked', to_jsonb(added) from added)
  select id, coalesce((select like_count from counted), like_count) as "likeCount" from post`;

/** Both users are locked in the order of their ids, so that two who follow each other at once cannot deadlock. */
export const insertFollow = `
  with other as (select id, handle, name, follower_count from users where handle = $2),
  added as (insert into follows select $1, id from other on conflict do nothing returning *),
  counted as (
    update users set follower_count = follower_count + (id <> $1)::int, following_count = following_count + (id = $1)::int
    where id = any(array(select id from users, added where id = any(array[follower, followee]) order by id for no key update of users))
    returning id, follower_count),
  notified as (insert into notifications select followee, 'FOLLOW', $1 from added),
  published as (insert into outbox (type, payload) select 'UserFollowed', to_jsonb(added) from added)
  select id, handle, name, coalesce((select follower_count from counted where id <> $1), follower_count) as "followerCount" from other`;

/** Extends the statement in `full-sql.ts` with replies and notifications. It returns no row for a repeated idempotency key. */
export const insertPost = `
  with post as (
    insert into posts (id, author_id, text, idempotency_key, number, path, parent_id, parent_author_id)
    select $2, $1, $3, $4, next, concat_ws('/', parent.path, next), parent.id, parent.author_id
    from nextval('numbers') next left join posts parent on parent.id = $7
    on conflict (author_id, idempotency_key) do nothing returning *
  ),
  tagged as (insert into hashtags select id, unnest($5::text[]) from post),
  mentioned as (insert into mentions select post.id, users.id from post, users where handle = any($6::text[]) returning user_id),
  counted as (update users set post_count = post_count + 1 from post where users.id = post.author_id),
  replied as (
    update posts set reply_count = posts.reply_count + (posts.id = post.parent_id)::int,
      thread_reply_count = posts.thread_reply_count + (posts.parent_id is null)::int
    from post where post.parent_id is not null
      and posts.number = any(array[split_part(post.path, '/', 1), nullif(split_part(post.path, '/', -2), '')]::bigint[])),
  notified as (
    insert into notifications select user_id, case user_id when parent_author_id then 'REPLY' else 'MENTION' end, $1, number
    from post, (select user_id from mentioned union select parent_author_id from post) recipients where user_id <> $1),
  published as (
    insert into outbox (type, payload)
    select 'PostCreated', to_jsonb(event) from (select id, author_id, text, parent_id, created_at from post) event)
  select ${postColumns} from post ${authors}`;

export const selectRepeatedPost = `select ${postColumns} from posts post ${authors} where author_id = $1 and idempotency_key = $2 and text = $3`;
