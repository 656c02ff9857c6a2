import { live } from '../../model/sql/live-schema.ts';
import { isListed } from './rows-sql.ts';

// Combines rows of `inbox` with the read markers, which are not in the log. `marks.archived` and `marks.muted` are set only in unrecorded rows.
// They can hide a conversation but never reveal one, so queries select by the indexed columns first.

/** `offset 0` keeps this one index lookup for each row. */
export const joinMarks = (row: string): string => `left join lateral (select read, archived, muted from starling.conversation_marks
  where (user_id, conversation) = (${row}.user_id, ${row}.id) offset 0) marks on true`;

/** A `from` clause with the aliases `inbox` and `marks`, which the conditions below expect. */
export const inboxWithMarks = `${live}.inbox ${joinMarks('inbox')}`;

export const isMuted = (row: string): string => `(${row}.muted or marks.muted) is true`;

const staysListed = (row: string): string => isListed(`${row}.place`, `coalesce(${row}.archived, marks.archived)`, isMuted(row));

export const isArchived = `(inbox.place > 0 and not ${staysListed('inbox')}) is true`;

/** Only each sender's newest request is shown, so that one sender cannot flood the list. */
export const isShown = `case when inbox.is_request then inbox.place = (
    select newest.place from ${live}.inbox newest ${joinMarks('newest')}
    where newest.user_id = inbox.user_id and newest.requester = inbox.requester and ${staysListed('newest')} order by newest.place desc limit 1)
  else ${staysListed('inbox')} end`;
