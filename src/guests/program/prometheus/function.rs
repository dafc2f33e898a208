//! PromQL functions over range vectors and histograms.
//!
//! Models `promql/functions.go`. `extrapolatedRate` is reproduced exactly because `rate` is so
//! widely used.

use podlab_engine::{SimDuration, SimTime, Sort};

/// (name, takes a range vector)
const FUNCTIONS: [(&str, bool); 15] = [
    ("rate", true),
    ("increase", true),
    ("delta", true),
    ("changes", true),
    ("avg_over_time", true),
    ("min_over_time", true),
    ("max_over_time", true),
    ("sum_over_time", true),
    ("count_over_time", true),
    ("absent", false),
    ("time", false),
    ("vector", false),
    ("scalar", false),
    ("round", false),
    ("histogram_quantile", false),
];

#[must_use]
pub(crate) fn is_known(name: &str) -> bool {
    FUNCTIONS.iter().any(|(known, _)| *known == name)
}

/// Whether the function takes a range vector.
#[must_use]
pub(crate) fn takes_range(name: &str) -> bool {
    FUNCTIONS.iter().any(|(known, takes)| *known == name && *takes)
}

/// Applies a range function to one series. `None` if there are too few samples.
#[must_use]
pub(crate) fn over_time(
    name: &str,
    values: &[(SimTime, f64)],
    range: SimDuration,
    now: SimTime,
) -> Option<f64> {
    let samples = values.iter().map(|(_, value)| *value);
    let count = values.len() as f64;
    match name {
        "rate" | "increase" | "delta" => extrapolated_rate(name, values, range, now),
        "changes" => Some(values.windows(2).filter(|pair| pair[0].1 != pair[1].1).count() as f64),
        "avg_over_time" => Some(samples.sum::<f64>() / count),
        "min_over_time" => samples.reduce(f64::min),
        "max_over_time" => samples.reduce(f64::max),
        "sum_over_time" => Some(samples.sum()),
        "count_over_time" => Some(count),
        _ => None,
    }
}

fn seconds(duration: SimDuration) -> f64 {
    duration.as_micros() as f64 / 1e6
}

/// Extrapolates the increase between the first and last sample to the whole range.
fn extrapolated_rate(
    name: &str,
    values: &[(SimTime, f64)],
    range: SimDuration,
    now: SimTime,
) -> Option<f64> {
    let [(first_at, first), .., (last_at, last)] = *values else { return None };

    let is_counter = name != "delta";
    let mut growth = last - first;
    if is_counter {
        // A decrease is a counter reset.
        growth += values
            .windows(2)
            .filter(|pair| pair[1].1 < pair[0].1)
            .map(|pair| pair[0].1)
            .sum::<f64>();
    }

    // A gap to the edge of the range is extrapolated in full only if it is about one scrape
    // interval. A longer one means that the series began or ended there, and counts as half an
    // interval.
    let sampled = seconds(last_at.since(first_at));
    let mean = sampled / (values.len() - 1) as f64;
    let threshold = mean * 1.1;
    let start = SimTime::from_micros(now.as_micros().saturating_sub(range.as_micros()));
    let mut to_start = seconds(first_at.since(start));
    let mut to_end = seconds(now.since(last_at));
    if to_start >= threshold {
        to_start = mean / 2.0;
    }
    // A counter is not extrapolated back beyond the time at which it would have been zero.
    if is_counter && growth > 0.0 && first >= 0.0 {
        to_start = to_start.min(sampled * (first / growth));
    }
    if to_end >= threshold {
        to_end = mean / 2.0;
    }

    let whole = growth * ((sampled + to_start + to_end) / sampled);
    Some(if name == "rate" { whole / seconds(range) } else { whole })
}

/// `histogram_quantile` over (upper bound, cumulative count) buckets. Source: `bucketQuantile` in
/// `promql/quantile.go`.
#[must_use]
pub(crate) fn quantile(share: f64, mut buckets: Vec<(f64, f64)>) -> Option<f64> {
    buckets.stable_sort_by(|one, two| one.0.total_cmp(&two.0));
    let (last, total) = *buckets.last()?;
    if buckets.len() < 2 || last != f64::INFINITY || total == 0.0 {
        return None;
    }

    let rank = share * total;
    let index = buckets.iter().position(|(_, count)| *count >= rank)?;
    // The `+Inf` bucket has no upper bound, so the result is the bound below it.
    if index == buckets.len() - 1 {
        return Some(buckets[index - 1].0);
    }

    let (start, before) = if index > 0 { buckets[index - 1] } else { (0.0, 0.0) };
    let (end, count) = buckets[index];
    // Observations are assumed to be spread evenly within the bucket.
    Some(start + (end - start) * ((rank - before) / (count - before)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn every_15(values: &[f64]) -> Vec<(SimTime, f64)> {
        (1..)
            .map(|number| SimTime::from_secs(1_000 + 15 * number))
            .zip(values.iter().copied())
            .collect()
    }

    #[test]
    fn a_rate_reaches_to_the_ends_of_its_range_and_survives_a_restart() {
        let minute = SimDuration::from_secs(60);
        let now = SimTime::from_secs(1_060);
        // 150 in 45 seconds, of a range of 60.
        let steady = every_15(&[1_000.0, 1_050.0, 1_100.0, 1_150.0]);
        assert_eq!(over_time("increase", &steady, minute, now), Some(200.0));
        let restarted = every_15(&[1_000.0, 1_050.0, 10.0, 60.0]);
        let grown = over_time("increase", &restarted, minute, now).unwrap();
        assert!((grown - 146.666).abs() < 0.01, "{grown}");
        assert_eq!(over_time("rate", &steady[..1], minute, now), None, "one look is no movement");
    }

    #[test]
    fn a_quantile_is_looked_for_between_the_bounds_of_its_bucket() {
        let buckets = vec![(0.1, 50.0), (0.5, 90.0), (1.0, 100.0), (f64::INFINITY, 100.0)];
        assert_eq!(quantile(0.5, buckets.clone()), Some(0.1));
        assert_eq!(quantile(0.95, buckets), Some(0.75));
    }
}
