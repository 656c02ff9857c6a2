/**
 * The types of the application that runs on the engine. The application adds them with `declare module`, as Fastify plugins do. Logs,
 * actors and projections are then typed with its events and commands without importing it.
 * The keys are `event`, `eventTraits` (what each event's definition must also declare), `command`, `rejection` and `replyFields` (the extra
 * fields in the reply to an accepted command).
 */
export interface Registered {}

export type RegisteredAs<Key extends string, Otherwise> = Key extends keyof Registered ? Registered[Key] : Otherwise;
