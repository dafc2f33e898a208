//! Makes a failing list of steps short.

/// Leaves out steps for as long as `still_fails` agrees: first halves, then quarters, at last
/// single steps. No single step of the result can be left out.
pub fn shrink<T: Clone>(mut steps: Vec<T>, still_fails: &mut dyn FnMut(&[T]) -> bool) -> Vec<T> {
    let mut length = steps.len().div_ceil(2).max(1);
    loop {
        let count_before = steps.len();

        // From the end, because a later step may need an earlier one, but never the other way
        // round.
        let mut end = steps.len();
        while end > 0 {
            let start = end.saturating_sub(length);
            let without = [&steps[..start], &steps[end..]].concat();
            if still_fails(&without) {
                steps = without;
            }
            end = start;
        }

        if length == 1 && steps.len() == count_before {
            return steps;
        }
        length = length.div_ceil(2);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_steps_that_matter_stay() {
        let shrunk = shrink((0..40).collect(), &mut |steps| {
            [3, 17, 18].iter().all(|step| steps.contains(step))
        });
        assert_eq!(shrunk, [3, 17, 18]);
    }
}
