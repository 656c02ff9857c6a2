import type { CommandId } from '../../events/ids.ts';
import { limits } from '../../config/limits.ts';

/**
 * The commands of one stream that its actor must still remember: the last 256, and at least those of the last 24 hours.
 * It does not use the code of the actors, because a check must not share their mistakes.
 */
export class CommandWindow {
  readonly #commits = new Map<CommandId, number>();
  #entries: { readonly commandId: CommandId; readonly commit: number; time: number }[] = [];
  #first = 0;

  /** Adds a command. Returns the commit that carried it out before, if there is one within the window. */
  add(commandId: CommandId, commit: number, time: number): number | undefined {
    // Dated by a clock that ran ahead: such a command is at least as old as this one.
    for (let at = this.#entries.length - 1; at >= this.#first && this.#entries[at]!.time > time; at -= 1) this.#entries[at]!.time = time;
    this.#forget(time);
    const earlier = this.#commits.get(commandId);
    this.#commits.set(commandId, commit);
    this.#entries.push({ commandId, commit, time });
    return earlier;
  }

  #forget(now: number): void {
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
