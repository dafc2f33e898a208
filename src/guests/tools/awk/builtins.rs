//! The built-in functions of awk.

use std::sync::Arc;

use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::{HostPid, WaitReason};
use podlab_machine::kernel::run::Step;
use podlab_model::time::EPOCH_UNIX_SECONDS;

use super::bytecode::{Slot, Target, slot};
use super::interpreter::{Awk, Interrupt, MEMORY_MAX};
use super::record::split;
use super::streams::spawn_shell;
use super::text::{replace_matches, replace_with_groups};
use super::value::{Value, to_integer};

/// `x ^ y`. Integer exponents use repeated squaring, so that the result is the same on every
/// platform.
pub(super) fn power(base: f64, exponent: f64) -> f64 {
    let whole =
        i32::try_from(to_integer(exponent)).ok().filter(|whole| f64::from(*whole) == exponent);
    let Some(whole) = whole else { return libm::pow(base, exponent) };

    let mut result = 1.0;
    let mut factor = base;
    let mut left = whole.unsigned_abs();
    while left > 0 {
        if left & 1 == 1 {
            result *= factor;
        }
        factor *= factor;
        left >>= 1;
    }
    if whole < 0 { 1.0 / result } else { result }
}

/// Both mawk and busybox index strings by bytes.
fn byte_substring(text: &str, from: usize, length: usize) -> String {
    let bytes = text.as_bytes();
    let from = from.min(bytes.len());
    String::from_utf8_lossy(&bytes[from..from.saturating_add(length).min(bytes.len())]).into_owned()
}

impl Awk {
    pub(super) fn call_builtin(
        &mut self,
        function: &str,
        count: usize,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<(), Interrupt> {
        // These may block and be retried, so their arguments stay on the stack until they finish.
        let blocking_status = match function {
            "system" => Some(self.system(host, kernel)?),
            "close" => Some(self.close(host, kernel)?),
            "fflush" => {
                self.flush_stdout()?;
                self.streams.flush(0, kernel)?;
                Some(0.0)
            }
            _ => None,
        };

        let values = self.stack.split_off(self.stack.len().saturating_sub(count));
        let value = match blocking_status {
            Some(status) => Value::Number(status),
            None => self.call_nonblocking(function, &values, kernel)?,
        };
        self.push(value);
        Ok(())
    }

    fn call_nonblocking(
        &mut self,
        function: &str,
        values: &[Value],
        kernel: &Kernel<'_>,
    ) -> Result<Value, Interrupt> {
        let number = |index: usize| values.get(index).map_or(0.0, Value::number);
        let text =
            |index: usize| values.get(index).map_or_else(|| "".into(), |value| self.text(value));
        let bits = |index: usize| to_integer(number(index)).cast_unsigned();
        let seconds = EPOCH_UNIX_SECONDS + i64::try_from(kernel.now.as_secs()).unwrap_or(0);

        Ok(match function {
            "length" => {
                let length = match values.first() {
                    None => self.record_text().len(),
                    Some(Value::Array(array)) => self.array_len(*array),
                    Some(value) => self.text(value).len(),
                };
                Value::Number(length as f64)
            }
            "substr" => Value::from_text(self.substring(
                &text(0),
                number(1),
                (values.len() > 2).then(|| number(2)),
            )),
            "index" => Value::Number(text(0).find(&*text(1)).map_or(0, |at| at + 1) as f64),
            "match" => return self.match_regex(&text(0), &text(1)),
            "sprintf" => {
                let text = self.sprintf(values, "sprintf").map_err(|failure| failure.interrupt)?;
                self.charge_string(&text)?;
                Value::from_text(text)
            }
            "tolower" => Value::from_text(text(0).to_ascii_lowercase()),
            "toupper" => Value::from_text(text(0).to_ascii_uppercase()),
            "int" => Value::Number(number(0).trunc()),
            "sqrt" => Value::Number(number(0).sqrt()),
            "exp" => Value::Number(libm::exp(number(0))),
            "log" => Value::Number(libm::log(number(0))),
            "sin" => Value::Number(libm::sin(number(0))),
            "cos" => Value::Number(libm::cos(number(0))),
            "atan2" => Value::Number(libm::atan2(number(0), number(1))),
            "and" => Value::Number((bits(0) & bits(1)) as f64),
            "or" => Value::Number((bits(0) | bits(1)) as f64),
            "xor" => Value::Number((bits(0) ^ bits(1)) as f64),
            "compl" => Value::Number((!bits(0)) as f64),
            "lshift" => Value::Number((bits(0) << (bits(1) % 64)) as f64),
            "rshift" => Value::Number((bits(0) >> (bits(1) % 64)) as f64),
            "gensub" => return self.gensub(values),
            "rand" => Value::Number(self.random()),
            "srand" => {
                let seed = if values.is_empty() { seconds as f64 } else { number(0) };
                // xorshift never leaves the state 0.
                self.random = seed.to_bits() | 1;
                Value::Number(std::mem::replace(&mut self.seed, seed))
            }
            "systime" => Value::Number(seconds as f64),
            // `strftime`
            _ => {
                let format = if values.is_empty() { "%c".into() } else { text(0) };
                let at = if values.len() > 1 { to_integer(number(1)) } else { seconds };
                Value::from_text(format_time(&format, at))
            }
        })
    }

    /// A number in `0.0..1.0`.
    fn random(&mut self) -> f64 {
        // xorshift64*. A real awk seeds from the time of day; a fixed seed keeps runs reproducible.
        self.random ^= self.random >> 12;
        self.random ^= self.random << 25;
        self.random ^= self.random >> 27;
        let bits = self.random.wrapping_mul(0x2545_f491_4f6c_dd1d) >> 11;
        bits as f64 / (1_u64 << 53) as f64
    }

    /// `substr(text, from, length)`. Both numbers are truncated to integers.
    fn substring(&self, text: &str, from: f64, length: Option<f64>) -> String {
        let begin = to_integer(from);
        let mut count = length.map_or(i64::MAX, to_integer);
        if self.flavour == Flavour::Gnu && begin < 0 {
            // With a negative start, Debian's mawk increases the length instead of reducing it.
            count = count.saturating_sub(begin);
        }
        byte_substring(
            text,
            usize::try_from(begin.saturating_sub(1)).unwrap_or(0),
            usize::try_from(count).unwrap_or(0),
        )
    }

    /// `match(text, pattern)`: `RSTART` and `RLENGTH`.
    fn match_regex(&mut self, text: &str, pattern: &Arc<str>) -> Result<Value, Interrupt> {
        let pattern = self.regexes.get(pattern, self.flavour).map_err(Interrupt::RuntimeError)?;
        let (at, length) = match pattern.find(text) {
            Some(found) => ((found.start + 1) as f64, found.len() as f64),
            None => (0.0, -1.0),
        };
        self.set_global(slot::RSTART, Value::Number(at));
        self.set_global(slot::RLENGTH, Value::Number(length));
        Ok(Value::Number(at))
    }

    /// `gensub(pattern, replacement, which, text)`. A `which` that is no number means all matches.
    fn gensub(&mut self, values: &[Value]) -> Result<Value, Interrupt> {
        let [pattern, replacement, which, rest @ ..] = values else {
            return Err(Interrupt::RuntimeError("Too few arguments".to_owned()));
        };
        let text = match rest.first() {
            Some(value) => self.text(value),
            None => self.record_text(),
        };

        let pattern = self.text(pattern);
        let pattern = self.regexes.get(&pattern, self.flavour).map_err(Interrupt::RuntimeError)?;
        let only = usize::try_from(to_integer(which.number())).ok().filter(|only| *only > 0);
        let text = replace_with_groups(&text, &pattern, &self.text(replacement), only, MEMORY_MAX);
        self.charge_string(&text)?;
        Ok(Value::from_text(text))
    }

    pub(super) fn split(&mut self, array: Slot, has_separator: bool) -> Result<(), Interrupt> {
        let separator = if has_separator {
            let text = self.pop();
            let text = self.text(&text);
            self.parse_field_separator(&text)?
        } else {
            self.field_separator()?
        };

        let text = self.pop();
        let text = self.text(&text);
        self.charge_string(&text)?;

        let array = self.array(array);
        self.arrays[array].clear();
        let parts = split(&text, &separator);
        let count = parts.len();
        for (index, part) in (1_usize..).zip(parts) {
            self.arrays[array].set(index.to_string().into(), part);
        }

        self.push(Value::Number(count as f64));
        Ok(())
    }

    pub(super) fn substitute(&mut self, is_global: bool, target: Target) -> Result<(), Interrupt> {
        let key = (!matches!(target, Target::Variable(_))).then(|| self.pop());
        let replacement = self.pop();
        let pattern = self.pop();
        let replacement = self.text(&replacement);
        let pattern = self.text(&pattern);
        let pattern = self.regexes.get(&pattern, self.flavour).map_err(Interrupt::RuntimeError)?;

        // `load` and `store` each pop the field number or key, so each gets a copy.
        if let Some(key) = &key {
            self.push(key.clone());
        }
        let before = self.load(target);
        let before = self.text(&before);

        let (text, count) = replace_matches(&before, &pattern, &replacement, is_global, MEMORY_MAX);
        self.charge_string(&text)?;
        // Without a match nothing is assigned, so that `$0` is not rebuilt.
        if count > 0 {
            if let Some(key) = key {
                self.push(key);
            }
            self.store(target, Value::from_text(text))?;
        }
        self.push(Value::Number(count as f64));
        Ok(())
    }

    /// `system(command)`. Flushes all output first.
    fn system(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Result<f64, Interrupt> {
        self.flush_stdout()?;
        self.streams.flush(0, kernel)?;

        // A retry after the wait must not start the command again.
        let child = match self.child {
            Some(child) => child,
            None => {
                let command = self.text(&self.peek(0).clone());
                let env = Arc::clone(&self.env);
                let Ok(child) = spawn_shell(&command, &[], &env, host, kernel) else {
                    return Ok(-1.0);
                };
                self.child = Some(child);
                child
            }
        };

        let exit_status = kernel.try_wait(child).ok_or(Step::Wait(WaitReason::Child, None))?;
        self.child = None;
        Ok(f64::from(exit_status.code()))
    }

    fn close(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Result<f64, Interrupt> {
        let name = self.text(&self.peek(0).clone());
        if !self.streams.is_open(&name) {
            return Ok(-1.0);
        }
        self.flush_stdout()?;
        self.streams.close(&name, host, kernel).map(f64::from).map_err(Interrupt::Wait)
    }
}

fn format_time(format: &str, at: i64) -> String {
    let time = jiff::Timestamp::from_second(at).map(|time| time.to_zoned(jiff::tz::TimeZone::UTC));
    time.ok().and_then(|time| jiff::fmt::strtime::format(format, &time).ok()).unwrap_or_default()
}
