/**
 * Node options for processes that run for only seconds. By default, V8 uses extra cores for garbage collection and for optimizing code that
 * will barely run again, which slows down concurrent tests.
 */
export const shortLived = ['--single-threaded-gc', '--min-semi-space-size=32', '--max-semi-space-size=32', '--initial-old-space-size=256'];
