import type { UserId } from '../../../events/ids.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import type { FederationClient } from '../protocol/client.ts';
import type { Jobs, JobServices } from '../../model/jobs/job.ts';
import { isSiteFederating } from '../../instance/members-only/federating.ts';

/** The long-lived parts of federation in one gateway process. Features add theirs with `declare module`. */
export interface Federation {
  /** Use this for ids, never a request's `Host` header. */
  readonly origin: string;
  readonly publicKeyPem: string;
  /** The commit with which federation began. */
  readonly firstCommit: number;
  readonly client: FederationClient;
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    /** Undefined without `--federation`. Use `isFederating`. */
    readonly federation?: Federation;
  }
}

export type FederatingServices = NetworkServices & { readonly federation: Federation };
export type FederatingJobServices = FederatingServices & JobServices;

/** Declares the jobs of a feature that runs only with `--federation`. */
export function federationJobs(create: Jobs<FederatingJobServices>): Jobs {
  return (services, config) => (services.federation ? create(services as FederatingJobServices, config) : []);
}

/** `isSiteFederating` as a type guard, for code that goes on to use `services.federation`. */
export function isFederating(services: NetworkServices): services is FederatingServices {
  return isSiteFederating(services);
}

/** The context for calling use cases as a user who has no session, or as an anonymous reader. */
export function contextFor(services: FederatingServices, viewerId: UserId | null): Context {
  const clientInfo = { address: '', publicUrl: services.federation.origin };
  return { services, session: null, hasServerKey: false, viewerId, clientInfo, loaders: new services.Loaders(services, viewerId) };
}

export function remoteContext(services: FederatingServices, { userId }: { readonly userId: UserId }): Context {
  return { ...contextFor(services, userId), isRemoteViewer: true };
}
