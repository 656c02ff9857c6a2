/**
 * The types of the application that runs on the engine. It fills them in by `declare module`, as plugins of Fastify do: so logs, actors and tables
 * are typed by its events and commands, and import nothing of it. The keys are `event`, `command`, `rejection` and `made`.
 */
export interface Registered {}

export type RegisteredAs<Key extends string, Otherwise> = Key extends keyof Registered ? Registered[Key] : Otherwise;
