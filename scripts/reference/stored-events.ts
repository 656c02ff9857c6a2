import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { engineEvents, type EventType } from '../../src/events/event-types.ts';
import { eventTypes } from '../../src/network/events.ts';
import * as registered from '../../src/network/features.ts';
import { deletedAccounts } from '../../src/network/feeds/search/account-cleanup.ts';
import { searchProjection } from '../../src/network/feeds/search/projection.ts';
import { wordTables } from '../../src/network/feeds/search/tables.ts';
import type { RegisteredFeature } from '../../src/network/registry.ts';
import { collectCounts } from '../../src/projections/tables/count-sql.ts';
import type { Table } from '../../src/projections/tables/table.ts';
import { capitalize, code, page, table } from './markdown.ts';
import { hiddenPostIds } from '../../src/network/content/removals/hiding.ts';
import { hiddenTableOf } from '../../src/projections/tables/hidden-rows.ts';

/** The features by their folders in src/network, in the order of `features.ts`. */
export function featuresByFolder(): [folder: string, feature: RegisteredFeature][] {
  const source = readFileSync(new URL('../../src/network/features.ts', import.meta.url), 'utf8');
  const lines = [...source.matchAll(/^export \{ (\w+) \} from '\.\/(.+)\/feature\.ts';$/gm)];
  assert.equal(lines.length, Object.keys(registered).length, 'each line of features.ts must export one feature from its feature.ts');
  return lines.map(([, name, folder]) => [folder!, Reflect.get(registered, name!)]);
}

export function storedEventsPage(): string {
  const features = featuresByFolder();
  const tables = [...features.flatMap(([, feature]) => feature.tables ?? []), ...searchTables()];
  const eventTable = (owners: readonly (readonly [label: string, events: object])[]) =>
    table(
      ['Event', 'Feature', 'Version', 'Generation', 'Tables'],
      owners.flatMap(([label, events]) =>
        (Object.keys(events) as EventType[]).map((type) => {
          const { version, generation } = eventTypes[type];
          const hooks = features.filter(([, { afterBatch = [] }]) => afterBatch.some(({ after }) => after.includes(type)));
          const effects = [
            ...describeChanges(type, tables),
            ...describeList(
              'Runs the hook of',
              hooks.map(([folder]) => folder),
            ),
          ];
          return [code(type), label, String(version), String(generation), effects.join(' ')];
        }),
      ),
    );
  const withEvents = features.flatMap(([folder, { events }]) => (events ? [{ folder, area: folder.split('/')[0]!, events }] : []));
  return page(
    'Stored events',
    'This page lists every event that the log can contain, and the tables that it changes. [How Starling works](../how-it-works.md) explains these events, and [`starling commits`](commands.md#commits) prints them. They can change in any release, so base your own programs on [the event feed](events.md) instead.',
    [
      '- **Feature** is the folder in `src/network` that declares the event.',
      "- **Version** is the newest version of the event's stored form.",
      '- **Generation** is the event generation that a node must support to read that version.',
      '- **Tables** are in the `network` read model, unless their names begin with `search.`. A *hook* is SQL with which a feature changes further rows after a batch of events. An event without tables is read from the log directly, for example by an actor.',
    ].join('\n'),
    "The list omits the `statistics` read model, which counts events and records runs, and an extension's tables. After `AccountDeleted`, a background cleanup also removes the account's rows from other tables. While a post is removed, most of its rows wait in tables whose names begin with `hidden_`.",
    ...[...new Set(withEvents.map(({ area }) => area))].flatMap((area) => [
      `## ${capitalize(area)}`,
      eventTable(withEvents.filter((each) => each.area === area).map(({ folder, events }) => [code(folder), events])),
    ]),
    '## Engine',
    eventTable([['None', engineEvents]]),
  );
}

/** A projection keeps only the SQL of its tables, so this checks that no declaration is missing. */
function searchTables(): Table[] {
  const tables = [...wordTables, deletedAccounts, hiddenPostIds];
  assert.deepEqual(
    namesOf([...tables, ...tables.flatMap((each) => hiddenTableOf(each) ?? [])]),
    namesOf(searchProjection.tables),
    'list every table of the search projection here',
  );
  return tables.map((each) => ({ ...each, name: `search.${each.name}` }));
}

function describeChanges(type: EventType, tables: readonly Table[]): string[] {
  const handledIn = (part: 'addedBy' | 'changedBy' | 'removedBy') => tables.filter((each) => each[part]?.[type] !== undefined);
  const [added, removed] = [handledIn('addedBy'), handledIn('removedBy')];
  const counters = collectCounts([...added, ...removed]).map(({ target }) => target);
  const totals = [...added, ...removed].flatMap(({ totaledIn }) => totaledIn?.table ?? []);
  return [
    ...describeList('Adds to', namesOf(added)),
    ...describeList('Updates', [...namesOf(handledIn('changedBy')), ...counters, ...totals]),
    ...describeList('Removes from', namesOf(removed)),
  ];
}

const namesOf = (tables: readonly { readonly name: string }[]): string[] => tables.map(({ name }) => name);

function describeList(verb: string, names: readonly string[]): string[] {
  return names.length === 0 ? [] : [`${verb} ${[...new Set(names)].toSorted().map(code).join(', ')}.`];
}
