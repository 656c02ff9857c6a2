import { NumberArray, none } from './number-array.ts';

/** The size of a cell in 4-byte words. The first word points to the next cell of the record, or of the free list. */
const cellWords = 16;
const textBytesPerCell = 4 * (cellWords - 1);
const cellsPerBlock = 4_096;

/**
 * Stores values off-heap as JSON, where the garbage collector does not scan them. As objects, 270,000 posts stalled requests for a second.
 * A record is a linked list of fixed-size cells, so any free cell can be reused. The numbers of deleted records are reused too.
 */
export class Records<Value> {
  readonly #blocks: Int32Array[] = [];
  readonly #firstCells = new NumberArray(none);
  readonly #lengths = new NumberArray(0);
  readonly #freeNumbers: number[] = [];
  #numbers = 0;
  #cells = 0;
  #freeCell = none;

  add(value: Value): number {
    const number = this.#freeNumbers.pop() ?? this.#numbers++;
    this.#write(number, value);
    return number;
  }

  replace(number: number, value: Value): void {
    this.#freeCells(number);
    this.#write(number, value);
  }

  delete(number: number): void {
    this.#freeCells(number);
    this.#freeNumbers.push(number);
  }

  get(number: number): Value {
    const { bytes, words } = scratch;
    for (let cell = this.#firstCells.get(number), to = 0; cell !== none;) {
      const block = this.#blockOf(cell);
      const at = startOf(cell);
      for (let word = 1; word < cellWords; word += 1) words[to++] = block[at + word]!;
      cell = block[at]!;
    }
    return JSON.parse(bytes.toString('utf8', 0, this.#lengths.get(number))) as Value;
  }

  /** The memory used by a record, including its two index entries. */
  bytesOf(number: number): number {
    return cellsFor(this.#lengths.get(number)) * 4 * cellWords + 20;
  }

  #write(number: number, value: Value): void {
    const json = JSON.stringify(value);
    const bytesMax = 3 * json.length + textBytesPerCell;
    if (scratch.bytes.length < bytesMax) scratch = allocateScratch(2 * bytesMax);
    const { bytes, words } = scratch;
    const length = bytes.write(json);
    let next = none;
    for (let piece = cellsFor(length) - 1; piece >= 0; piece -= 1) {
      const cell = this.#allocateCell();
      const block = this.#blockOf(cell);
      const at = startOf(cell);
      block[at] = next;
      for (let word = 1, from = piece * (cellWords - 1); word < cellWords; word += 1) block[at + word] = words[from++]!;
      next = cell;
    }
    this.#firstCells.set(number, next);
    this.#lengths.set(number, length);
  }

  #allocateCell(): number {
    const cell = this.#freeCell;
    if (cell !== none) {
      this.#freeCell = this.#blockOf(cell)[startOf(cell)]!;
      return cell;
    }
    if (this.#cells % cellsPerBlock === 0) this.#blocks.push(new Int32Array(cellsPerBlock * cellWords));
    return this.#cells++;
  }

  #freeCells(number: number): void {
    for (let cell = this.#firstCells.get(number); cell !== none;) {
      const block = this.#blockOf(cell);
      const next = block[startOf(cell)]!;
      block[startOf(cell)] = this.#freeCell;
      this.#freeCell = cell;
      cell = next;
    }
  }

  #blockOf(cell: number): Int32Array {
    return this.#blocks[Math.floor(cell / cellsPerBlock)]!;
  }
}

const startOf = (cell: number) => (cell % cellsPerBlock) * cellWords;
const cellsFor = (bytes: number) => Math.ceil(bytes / textBytesPerCell);

function allocateScratch(bytes: number) {
  const words = new Int32Array(Math.ceil(bytes / 4));
  return { words, bytes: Buffer.from(words.buffer) };
}

/**
 * A contiguous buffer for encoding and decoding, large enough for the longest record so far. All access is synchronous, so it can be
 * shared.
 */
let scratch = allocateScratch(0);
