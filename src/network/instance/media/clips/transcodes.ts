import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { clipInterrupted } from '../../../../media/clips/errors.ts';
import { MediaError, type Playback } from '../../../../media/image.ts';
import type { StateTableSql } from '../../../../projections/migrate-schema.ts';
import type { Database } from '../../../../projections/postgres/database.ts';
import type { Caption, Image } from '../../../model/values/image.ts';
import { newLease } from '../uploads.ts';

/** The clips that are being transcoded or have failed, so that any gateway can report on them. Deleting a row cancels the work. */
export const transcodesTable: StateTableSql = {
  name: 'transcodes',
  schema: 'starling',
  sql: `
  create table if not exists starling.transcodes (
    id text collate "C" primary key,
    owner uuid not null,
    type text not null,
    caption jsonb not null,
    -- The gateway that has the file keeps extending this.
    alive_until timestamptz not null,
    expires_at timestamptz not null,
    progress real not null default 0,
    error jsonb
  )`,
};

/** A clip that cannot be attached yet. */
export interface PendingClip {
  readonly id: string;
  readonly type: Playback['type'];
  readonly caption: Caption;
  /** From 0 to 1. */
  readonly progress: number;
  /** Set if it has failed. */
  readonly error?: MediaError | undefined;
}

const aliveUntil = `now() + interval '${limits.transcodeSilentMs} milliseconds'`;

export function createTranscodes(database: Database) {
  const changes = async (text: string, ...values: unknown[]) => (await database.query({ text: `${text} returning 1`, values })).length > 0;

  return {
    add: (owner: UserId, { id, type, caption }: PendingClip) =>
      changes(
        `insert into starling.transcodes values ($1, $2, $3, $4, ${aliveUntil}, ${newLease})`,
        id,
        owner,
        type,
        JSON.stringify(caption),
      ),

    /** Returns false if the clip was canceled. */
    reportProgress: (id: string, progress: number) =>
      changes(`update starling.transcodes set progress = $2, alive_until = ${aliveUntil} where id = $1`, id, progress),

    /** Returns false if the clip is no longer pending. */
    saveCaption: (id: string, caption: Caption) =>
      changes('update starling.transcodes set caption = $2 where id = $1', id, JSON.stringify(caption)),

    fail: (id: string, { code, reason }: MediaError) =>
      changes(`update starling.transcodes set error = $2, caption = '{}' where id = $1`, id, JSON.stringify({ code, reason })),

    /** Returns false if the clip is no longer pending. */
    cancel: (id: string) => changes('delete from starling.transcodes where id = $1', id),

    /** Makes the upload usable, with its latest caption. Returns false if the clip was canceled. */
    finish: (image: Image) =>
      changes(
        `with finished as (delete from starling.transcodes where id = $1 returning caption)
        update starling.uploads set picture = ($2::jsonb || caption)::text from finished where id = $1`,
        image.id,
        JSON.stringify(image),
      ),

    async findByPrefix(owner: UserId, idPrefix: string): Promise<PendingClip | undefined> {
      const [row] = await database.query<
        Omit<PendingClip, 'error'> & { error: Pick<MediaError, 'code' | 'reason'> | null; isAlive: boolean }
      >({
        text: `select id, type, caption, progress, error, alive_until > now() as "isAlive"
          from starling.transcodes where id between $1 and $1 || 'g' and owner = $2`,
        values: [idPrefix, owner],
      });
      if (row === undefined) return undefined;
      const { error, isAlive, ...clip } = row;
      if (error) return { ...clip, error: new MediaError(error.code, error.reason) };
      return isAlive ? clip : { ...clip, error: clipInterrupted() };
    },
  };
}
