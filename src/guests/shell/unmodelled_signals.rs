//! The signals of Linux that podlab lacks, which must not be called invalid. Source: `kill -l`.

const NAMES: &str = "TRAP BUS STKFLT TTIN TTOU URG XCPU XFSZ VTALRM PROF IO PWR SYS RTMIN RTMAX";

/// The highest number of a signal.
pub(crate) const NUMBER_MAX: u8 = 64;

/// For a word that names none of podlab's signals: the message, if Linux has such a signal.
pub(crate) fn note(word: &str) -> Option<String> {
    let upper = word.to_ascii_uppercase();
    let name = upper.trim_prefix("SIG");
    let exists = match word.parse::<u8>() {
        Ok(number) => (1..=NUMBER_MAX).contains(&number),
        Err(_) => {
            NAMES.split(' ').any(|own| own == name)
                || name.starts_with("RTMIN+")
                || name.starts_with("RTMAX-")
        }
    };
    exists.then(|| format!("podlab does not model the signal {word}"))
}
