import { engineEvents, type EventTypes } from '../events/event-types.ts';
import { features } from './registry.ts';

/** Every event that a log can hold. */
export const eventTypes: EventTypes = Object.assign({}, engineEvents, ...features.map(({ events }) => events));
