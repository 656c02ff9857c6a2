import type { EventOf, DomainEvent } from '../../events/event-types.ts';
import type { Api, Resolvers } from '../../gateway/graphql/schema.ts';
import type { StateTableSql } from '../../projections/migrate-schema.ts';
import type { AfterBatchHook } from '../../projections/tables/create-projection.ts';
import type { NetworkServices } from './context.ts';
import type { EventEffects } from './declarations/event-effects.ts';
import type { Exporter } from './export/exporter.ts';
import type { PublicEvent } from './declarations/public-event.ts';
import type { UnrecordedRows } from './unrecorded-rows/unrecorded-rows.ts';
import type { StateTable } from './declarations/state-table.ts';
import type { ReadModelTable } from './declarations/table.ts';
import type { AnyFollowedSetting, AnySiteSetting } from './settings/site-setting.ts';
import type { Jobs, ProjectionNodeServices } from './jobs/job.ts';
import type { LogConsumer } from './jobs/log-consumer.ts';
import type { SqlFunction } from '../../projections/projection.ts';
import type { Config } from '../../config/config.ts';
import type { StreamName } from '../../events/ids.ts';
import type { Undoable } from './declarations/loss-rule.ts';

/**
 * The types of each feature's `events`, `commands` and `errors`, which the feature adds with `declare module`. They cannot be inferred from its
 * declaration, because its tables and deciders are themselves typed by the events of all features.
 */
export interface FeatureTypes {}

/** A feature's data and background work. Register it in `features.ts`. */
export type Feature<Name extends keyof FeatureTypes = never> = FeatureParts & ([Name] extends [never] ? unknown : FeatureTypes[Name]);

export interface FeatureParts {
  /** The events that appear in the event feed and in webhooks. All others are private. */
  readonly publicEvents?: readonly PublicEvent[];
  /** Set if even the types and times of the events would show who writes private messages. No command then lists them. */
  readonly hidesEvents?: true;
  /** Tables that are built from the log. */
  readonly tables?: readonly ReadModelTable[];
  readonly afterBatch?: readonly AfterBatchHook[];
  /** Functions that the feature's queries call. */
  readonly functions?: readonly SqlFunction[];
  /** Tables outside the log, for secrets and for state that is not worth an event. List a table after the tables that it references. */
  readonly state?: { readonly migrations: readonly StateTableSql[]; readonly tables: readonly StateTable[] };
  /** Moves the settings that are only in state tables into the log. */
  readonly unrecordedRows?: readonly UnrecordedRows<NetworkServices>[];
  readonly settings?: readonly (AnySiteSetting | (AnySiteSetting & AnyFollowedSetting))[];
  /** Returns the stream of an event that belongs to neither a user nor a setting. */
  readonly systemStreamOf?: (event: DomainEvent) => StreamName | false;
  /** Background work on gateways. */
  readonly jobs?: () => Promise<{ readonly jobs: Jobs }>;
  /** Background work on the nodes that run projections. */
  readonly projectionNodeJobs?: () => Promise<{ readonly jobs: Jobs<ProjectionNodeServices> }>;
  readonly consumers?: readonly LogConsumer[];
  /** Without it, the jobs and consumers always run. */
  readonly runsIf?: (config: Config) => boolean;
  /** The resolvers for the feature's `schema.graphql`. Only gateways load them. */
  readonly resolvers?: () => Promise<{ readonly resolvers: Resolvers | readonly Resolvers[] } & Pick<Api, 'typeResolvers'>>;
  /** The data that this feature adds to a user's archive. */
  readonly export: (() => Promise<Exporter>) | { readonly noneBecause: string };
}

/** The union of one part of all features. */
export type Declared<Part extends string> = {
  [Name in keyof FeatureTypes]: Part extends keyof FeatureTypes[Name] ? FeatureTypes[Name][Part] : never;
}[keyof FeatureTypes];

export type DeclaredConcern = Declared<'commands'>[number];

type EventsOf<Definitions> = Definitions extends unknown ? EventOf<Definitions> : never;

/** The ids that the reply to an accepted command can carry. Features add theirs with `declare module`. */
export interface CreatedIds {}

declare module '../../platform/registered.ts' {
  interface Registered {
    event: EventsOf<Declared<'events'>>;
    eventTraits: EventEffects & Undoable;
    command: NonNullable<ReturnType<DeclaredConcern['commands'][number]['parse']>>;
    rejection: DeclaredConcern['rejections'][number];
    replyFields: CreatedIds;
  }
}
