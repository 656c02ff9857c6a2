/** Each bucket is 2% wider than the previous one, so values are accurate to 1%. */
const growth = Math.log(1.02);

/** A latency histogram with logarithmic buckets. Histograms from several processes can be merged. */
export class Distribution {
  private readonly buckets = new Map<number, number>();
  private longest = 0;
  count = 0;

  record(ms: number): void {
    // The lowest bucket is one microsecond.
    const bucket = Math.round(Math.log(Math.max(ms * 1_000, 1)) / growth);
    this.buckets.set(bucket, (this.buckets.get(bucket) ?? 0) + 1);
    this.longest = Math.max(this.longest, ms);
    this.count += 1;
  }

  /** Merges the `toJSON` output of another histogram. */
  add({ count, max, buckets }: Latency): void {
    for (const [bucket, values] of buckets) this.buckets.set(bucket, (this.buckets.get(bucket) ?? 0) + values);
    this.longest = Math.max(this.longest, max);
    this.count += count;
  }

  toJSON(): Latency {
    const buckets = [...this.buckets].toSorted(([one], [other]) => one - other);
    const percentile = (share: number): number => {
      let seen = 0;
      const found = buckets.find(([, values]) => (seen += values) >= share * this.count);
      return found === undefined ? 0 : Math.min(rounded(bucketCenterMs(found[0])), rounded(this.longest));
    };
    return { count: this.count, p50: percentile(0.5), p90: percentile(0.9), p99: percentile(0.99), max: rounded(this.longest), buckets };
  }
}

/** A latency summary. All times are in milliseconds. */
export interface Latency {
  readonly count: number;
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
  readonly max: number;
  /** Pairs of bucket index and count. Bucket n is centered on 1.02^n microseconds. */
  readonly buckets: readonly (readonly [number, number])[];
}

/** The center of a bucket, in milliseconds. */
export function bucketCenterMs(bucket: number): number {
  return Math.exp(bucket * growth) / 1_000;
}

function rounded(ms: number): number {
  return Math.round(ms * 100) / 100;
}
