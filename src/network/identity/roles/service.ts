import type { MaybePromise } from '../../../platform/maybe-promise.ts';
import type { Context } from '../../model/context.ts';
import { findRole, type Role } from './roles.ts';

/** Null for ordinary users and anonymous visitors. */
export function getViewerRole({ services, viewerId }: Context): MaybePromise<Role | null> {
  return viewerId && findRole(services, viewerId);
}
