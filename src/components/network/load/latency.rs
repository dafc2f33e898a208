//! A log-linear latency histogram with eight buckets per power of two, so that its size does not
//! depend on the number of requests.

use podlab_engine::{SimDuration, SortedMap};

/// log2 of the number of buckets per power of two.
const SUB_BUCKET_BITS: u32 = 3;

#[derive(Clone, Debug, Default)]
pub struct Latency {
    buckets: SortedMap<u32, u64>,
    count: u64,
}

impl Latency {
    pub fn record(&mut self, latency: SimDuration, requests: u32) {
        *self.buckets.entry(bucket_of(latency.as_micros())).or_default() += u64::from(requests);
        self.count += u64::from(requests);
    }

    /// The number of responses in buckets that end at or below `limit`.
    #[must_use]
    pub fn count_within(&self, limit: SimDuration) -> u64 {
        self.buckets
            .iter()
            .take_while(|(bucket, _)| bucket_end(**bucket) <= limit.as_micros())
            .map(|(_, count)| count)
            .sum()
    }

    #[must_use]
    pub fn count(&self) -> u64 {
        self.count
    }

    /// The upper bound of the bucket that contains the percentile.
    #[must_use]
    pub(crate) fn percentile(&self, percent: u64) -> Option<SimDuration> {
        let wanted = (self.count * percent).div_ceil(100);
        let mut seen = 0;
        let found = self.buckets.iter().find(|(_, count)| {
            seen += **count;
            seen >= wanted
        });
        found.map(|(bucket, _)| SimDuration::from_micros(bucket_end(*bucket)))
    }
}

fn bucket_of(micros: u64) -> u32 {
    let micros = micros.max(1 << SUB_BUCKET_BITS);
    let power = micros.ilog2();
    let sub_bucket = (micros >> (power - SUB_BUCKET_BITS)) & ((1 << SUB_BUCKET_BITS) - 1);
    (power << SUB_BUCKET_BITS) + u32::try_from(sub_bucket).unwrap_or_default()
}

/// The exclusive upper bound, in microseconds.
fn bucket_end(bucket: u32) -> u64 {
    let power = bucket >> SUB_BUCKET_BITS;
    let sub_bucket = u64::from(bucket & ((1 << SUB_BUCKET_BITS) - 1));
    ((1 << SUB_BUCKET_BITS) + sub_bucket + 1) << (power - SUB_BUCKET_BITS)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentiles_are_right_to_an_eighth() {
        let mut latency = Latency::default();
        assert_eq!(latency.percentile(50), None);
        for millis in 1..=1000 {
            latency.record(SimDuration::from_millis(millis), 1);
        }
        for percent in [1, 50, 90, 99, 100] {
            let found = latency.percentile(percent).unwrap().as_micros();
            let expected = percent * 10_000;
            assert!(
                (expected..=expected * 9 / 8 + 1).contains(&found),
                "p{percent}: {found} for {expected}"
            );
        }
    }
}
