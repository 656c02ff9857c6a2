import type { CommandId } from '../../events/ids.ts';
import { limits } from '../../config/limits.ts';

/**
 * The deduplication window of one stream: its last 256 commands, and at least those of the last 24 hours. This is independent of the
 * actors' implementation, so that it does not share their bugs.
 */
export class CommandWindow {
  readonly #commits = new Map<CommandId, number>();
  #entries: { readonly commandId: CommandId; readonly commit: number; time: number }[] = [];
  #first = 0;

  /** Adds a command. If the window already contains its id, returns the earlier commit. */
  add(commandId: CommandId, commit: number, time: number): number | undefined {
    // Clamp timestamps from a clock that ran ahead: earlier commands cannot be newer than this one.
    for (let at = this.#entries.length - 1; at >= this.#first && this.#entries[at]!.time > time; at -= 1) this.#entries[at]!.time = time;
    this.#evict(time);
    const earlier = this.#commits.get(commandId);
    this.#commits.set(commandId, commit);
    this.#entries.push({ commandId, commit, time });
    return earlier;
  }

  #evict(now: number): void {
    const { rememberedCommandsMin, rememberedCommandsMax, rememberedCommandsMs } = limits;
    for (;;) {
      const size = this.#entries.length - this.#first;
      const oldest = this.#entries[this.#first];
      if (oldest === undefined || size <= rememberedCommandsMin) break;
      if (size <= rememberedCommandsMax && oldest.time >= now - rememberedCommandsMs) break;
      if (this.#commits.get(oldest.commandId) === oldest.commit) this.#commits.delete(oldest.commandId);
      this.#first += 1;
    }
    if (this.#first < rememberedCommandsMin || this.#first * 2 < this.#entries.length) return;
    this.#entries = this.#entries.slice(this.#first);
    this.#first = 0;
  }
}
