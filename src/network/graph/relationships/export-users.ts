import { html, type Content } from '../../../platform/html.ts';
import { readBatches } from '../../model/export/batches.ts';
import type { ExportSource } from '../../model/export/exporter.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { fullAddress } from '../../../text/addresses.ts';
import { addressNameSql } from '../../model/sql/address-name.ts';

export interface ExportedUser {
  readonly handle: string;
  readonly addressName: string;
  readonly name: string;
}

/** The active users in the column `other` of the rows whose column `own` is the exporting user. */
export function relatedUsers<More = unknown>(
  source: ExportSource,
  table: string,
  own: string,
  other: string,
  moreColumns?: string,
): AsyncGenerator<(ExportedUser & More)[]> {
  return readBatches<ExportedUser & More>(
    source,
    `select relation.place, users.handle, ${addressNameSql} as "addressName", users.name ${moreColumns ? `, ${moreColumns}` : ''}
      from ${live}.${table} relation join ${live}.users on users.id = relation.${other}
      where relation.${own} = $1 and not ${isInactive('users.id')}`,
  );
}

export function userLink({ publicUrl }: ExportSource): (user: ExportedUser) => Content {
  return ({ handle, name }) => html`<bdi>${name}</bdi> <a href="${publicUrl}/@${handle}"><bdi>@${handle}</bdi></a>`;
}

/** A CSV line as Mastodon imports it. A handle needs no quotes and cannot be a formula. */
export function addressLine({ publicUrl }: ExportSource, otherCells = ''): (user: ExportedUser) => string {
  const { host } = new URL(publicUrl);
  return ({ addressName }) => `${fullAddress(addressName, host)}${otherCells}`;
}
