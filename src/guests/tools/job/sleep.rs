//! `sleep number[suffix]…`: sleeps for the sum of the durations.

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Step};
use podlab_machine::image::executable::Flavour;
use podlab_machine::image::spec::parse_duration;

#[derive(Clone, Debug)]
pub(crate) struct Sleep {
    /// `None` for `sleep infinity`.
    until: Option<SimTime>,
}

impl Sleep {
    pub(crate) fn new(context: &Context<'_, '_>) -> Result<Self, CommandError> {
        let args = &context.argv[1..];
        if args.is_empty() {
            return Err((1, "missing operand".to_owned()));
        }

        let mut total = SimDuration::ZERO;
        for word in args {
            match parse_duration(word).filter(|_| !word.ends_with(char::is_whitespace)) {
                Some(duration) => total += duration,
                None if word == "infinity" || word == "inf" => return Ok(Self { until: None }),
                None if context.flavour == Flavour::Busybox => {
                    return Err((1, format!("invalid number '{word}'")));
                }
                None => {
                    let word = word.replace('\r', "\\r");
                    return Err((1, format!("invalid time interval '{word}'")));
                }
            }
        }
        Ok(Self { until: Some(context.kernel.now + total) })
    }
}

impl Guest for Sleep {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        match self.until {
            Some(until) if until <= ctx.now() => Step::exit(0),
            until => Step::until(until),
        }
    }
}
