//! FSRS 5, the Free Spaced Repetition Scheduler, with its default weights, for whole days and with
//! two grades. It brings a card back when the chance of recalling it has fallen to 90 %.
//!
//! The crate `rs-fsrs` is the judge of the tests. podlab does not link it, since it reads the wall
//! clock, which the browser's module cannot.

const W: [f64; 15] = [
    0.4072, 1.1829, 3.1262, 15.4722, 7.2102, 0.5316, 1.0651, 0.0234, 1.616, 0.1544, 1.0824, 1.9813,
    0.0953, 0.2975, 2.2042,
];
/// FSRS has four grades. These are their numbers.
const AGAIN: f64 = 1.0;
const GOOD: f64 = 3.0;
const EASY: f64 = 4.0;
/// The share of a gain in stability that the grade "hard" would bring.
const HARD_PENALTY: f64 = 0.2407;
const INTERVAL_MAX: f64 = 36_500.0;

/// How well a learner knows one card.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Memory {
    /// The days after which the chance of recall is 90 %.
    stability: f64,
    /// From 1 to 10.
    difficulty: f64,
    /// The days until the card is due.
    pub(super) interval: u64,
}

impl Memory {
    pub(super) fn first(is_recalled: bool) -> Self {
        Self::graded(is_recalled, [W[0], W[1], W[2]], first_difficulty(grade(is_recalled)))
    }

    pub(super) fn after(self, days: u64, is_recalled: bool) -> Self {
        let Self { stability, difficulty, .. } = self;
        let forgetting = 1.0 - self.chance(days);

        let forgotten = W[11]
            * difficulty.powf(-W[12])
            * ((stability + 1.0).powf(W[13]) - 1.0)
            * (W[14] * forgetting).exp();
        let gain = W[8].exp()
            * (11.0 - difficulty)
            * stability.powf(-W[9])
            * (W[10] * forgetting).exp_m1();
        let [hard, good] = [HARD_PENALTY, 1.0].map(|share| stability * (1.0 + gain * share));

        let moved = difficulty - W[6] * (grade(is_recalled) - GOOD);
        let reverted = W[7] * first_difficulty(EASY) + (1.0 - W[7]) * moved;
        Self::graded(is_recalled, [forgotten, hard, good], reverted.clamp(1.0, 10.0))
    }

    /// The chance of recall after so many days.
    pub(super) fn chance(self, days: u64) -> f64 {
        (1.0 + 19.0 / 81.0 * days as f64 / self.stability).powf(-0.5)
    }

    /// Takes the stabilities for "again", "hard" and "good", since a better grade has to give a
    /// longer interval.
    fn graded(is_recalled: bool, stabilities: [f64; 3], difficulty: f64) -> Self {
        let [again, hard, good] = stabilities.map(|it| it.round().clamp(1.0, INTERVAL_MAX) as u64);
        let again = again.min(hard);
        let good = good.max(hard.max(again + 1) + 1);

        let (stability, interval) =
            if is_recalled { (stabilities[2], good) } else { (stabilities[0], again) };
        Self { stability, difficulty, interval }
    }
}

fn grade(is_recalled: bool) -> f64 {
    if is_recalled { GOOD } else { AGAIN }
}

fn first_difficulty(grade: f64) -> f64 {
    (W[4] - (W[5] * (grade - 1.0)).exp() + 1.0).clamp(1.0, 10.0)
}

#[cfg(test)]
mod tests {
    use rs_fsrs::{Card, FSRS, Parameters, Rating};

    use podlab_engine::Seed;

    use super::Memory;

    #[test]
    fn random_reviews_get_the_intervals_that_rs_fsrs_gives() {
        let judge = FSRS::new(Parameters { enable_short_term: false, ..Parameters::default() });
        let mut stream = Seed(1).stream("reviews");

        for _ in 0..300 {
            let mut card = Card::new();
            let mut now = card.due;
            let mut memory: Option<Memory> = None;
            for _ in 0..12 {
                // Early, on time or late.
                let days = stream.below(2 * memory.map_or(0, |it| it.interval.min(400)) + 1);
                let is_recalled = stream.below(3) > 0;
                now += std::time::Duration::from_secs(days * 86_400);

                let rating = if is_recalled { Rating::Good } else { Rating::Again };
                card = judge.next(card, now, rating).card;
                let own =
                    memory.map_or(Memory::first(is_recalled), |it| it.after(days, is_recalled));
                assert_eq!(own.interval as i64, card.scheduled_days);
                assert!((own.stability / card.stability - 1.0).abs() < 1e-9);
                assert!((own.difficulty - card.difficulty).abs() < 1e-9);
                memory = Some(own);
            }
        }
    }
}
