/** Each bucket is so much wider than the one before: a value is told to within a hundredth. */
const growth = Math.log(1.02);

/** Latencies, counted in buckets that grow: those of many programs can be added up. */
export class Distribution {
  private readonly buckets = new Map<number, number>();
  private longest = 0;
  count = 0;

  record(ms: number): void {
    // From a microsecond on.
    const bucket = Math.round(Math.log(Math.max(ms * 1_000, 1)) / growth);
    this.buckets.set(bucket, (this.buckets.get(bucket) ?? 0) + 1);
    this.longest = Math.max(this.longest, ms);
    this.count += 1;
  }

  /** What `toJSON` gave, here or in another program. */
  add({ count, max, buckets }: Latency): void {
    for (const [bucket, values] of buckets) this.buckets.set(bucket, (this.buckets.get(bucket) ?? 0) + values);
    this.longest = Math.max(this.longest, max);
    this.count += count;
  }

  toJSON(): Latency {
    const buckets = [...this.buckets].toSorted(([one], [other]) => one - other);
    const at = (share: number): number => {
      let seen = 0;
      const found = buckets.find(([, values]) => (seen += values) >= share * this.count);
      return found === undefined ? 0 : Math.min(rounded(valueOf(found[0])), rounded(this.longest));
    };
    return { count: this.count, p50: at(0.5), p90: at(0.9), p99: at(0.99), max: rounded(this.longest), buckets };
  }
}

/** In milliseconds. */
export interface Latency {
  readonly count: number;
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
  readonly max: number;
  /** Pairs of the number of a bucket and of the values in it. Bucket n is around 1.02^n microseconds. */
  readonly buckets: readonly (readonly [number, number])[];
}

/** What a bucket stands for, in milliseconds. */
export function valueOf(bucket: number): number {
  return Math.exp(bucket * growth) / 1_000;
}

function rounded(ms: number): number {
  return Math.round(ms * 100) / 100;
}
