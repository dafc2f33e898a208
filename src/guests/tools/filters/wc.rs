//! `wc`: lines, words and bytes of each file and of all together.

use podlab_machine::image::executable::Flavour;

use super::invocation::Invocation;
use super::{Demand, Effect, Filter, Profile};

/// Width of a column of BusyBox. Source: `coreutils/wc.c`, `COUNT_FMT`.
const BUSYBOX_WIDTH: usize = 9;
/// Width of a column of GNU when the size of an input is not known beforehand. Source: `src/wc.c`,
/// `compute_number_width`.
const GNU_WIDTH: usize = 7;

#[derive(Clone, Debug)]
pub(crate) struct Wc {
    flavour: Flavour,
    /// The option letters; empty selects lines, words and bytes.
    flags: String,
    /// Counts per file; `None` is stdin.
    counted: Vec<(Option<String>, Counts)>,
    is_in_word: bool,
}

#[derive(Clone, Copy, Debug, Default)]
struct Counts {
    lines: u64,
    words: u64,
    bytes: u64,
}

impl Wc {
    #[must_use]
    pub(crate) fn new(flags: &str, flavour: Flavour) -> Self {
        Self { flavour, flags: flags.to_owned(), counted: Vec::new(), is_in_word: false }
    }

    #[must_use]
    pub(crate) fn render(&self) -> String {
        let mut rows = self.counted.clone();
        if rows.len() > 1 {
            let mut total = Counts::default();
            for (_, counts) in &rows {
                total.lines += counts.lines;
                total.words += counts.words;
                total.bytes += counts.bytes;
            }
            rows.push((Some("total".to_owned()), total));
        }

        let width = self.width("lwmc".chars().filter(|letter| self.shows(*letter)).count());
        rows.iter().map(|(name, counts)| self.format_row(name.as_deref(), counts, width)).collect()
    }

    fn format_row(&self, name: Option<&str>, counts: &Counts, width: usize) -> String {
        // In the C locale, the only one here, a character (`-m`) is a byte.
        let all =
            [('l', counts.lines), ('w', counts.words), ('m', counts.bytes), ('c', counts.bytes)];
        let shown: Vec<u64> = all
            .into_iter()
            .filter(|(letter, _)| self.shows(*letter))
            .map(|(_, count)| count)
            .collect();

        let columns: Vec<String> = shown.iter().map(|count| format!("{count:>width$}")).collect();
        let name = name.map(|name| format!(" {name}")).unwrap_or_default();
        format!("{}{name}\n", columns.join(" "))
    }

    fn shows(&self, letter: char) -> bool {
        if self.flags.is_empty() { "lwc".contains(letter) } else { self.flags.contains(letter) }
    }

    fn width(&self, columns: usize) -> usize {
        match self.flavour {
            _ if columns == 1 && self.counted.len() <= 1 => 1,
            Flavour::Busybox if columns == 1 => 1,
            Flavour::Busybox => BUSYBOX_WIDTH,
            Flavour::Gnu if self.counted.iter().any(|(name, _)| name.is_none()) => GNU_WIDTH,
            // No count can exceed the size of all files together.
            Flavour::Gnu => {
                let size: u64 = self.counted.iter().map(|(_, counts)| counts.bytes).sum();
                size.to_string().len()
            }
        }
    }
}

impl Filter for Wc {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        Ok(Self::new(&invocation.options("").letters, invocation.flavour))
    }

    fn profile(&self) -> Profile {
        Profile { effect: Effect::Count, ..Profile::BYTES }
    }

    fn on_open(&mut self, file: Option<&str>, _out: &mut Vec<u8>) {
        self.counted.push((file.map(str::to_owned), Counts::default()));
        self.is_in_word = false;
    }

    fn on_input(&mut self, bytes: &[u8], _out: &mut Vec<u8>) -> Demand {
        let Some((_, counts)) = self.counted.last_mut() else { return Demand::More };

        counts.bytes += bytes.len() as u64;
        for byte in bytes {
            let is_space = byte.is_ascii_whitespace();
            counts.lines += u64::from(*byte == b'\n');
            counts.words += u64::from(!is_space && !self.is_in_word);
            self.is_in_word = !is_space;
        }
        Demand::More
    }

    fn on_more_zeros(&mut self, count: u64) {
        if let Some((_, counts)) = self.counted.last_mut() {
            counts.bytes += count;
        }
    }

    fn on_end(&mut self, out: &mut Vec<u8>) -> i32 {
        out.extend_from_slice(self.render().as_bytes());
        0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn wc(flags: &str, flavour: Flavour, files: &[(Option<&str>, &str)]) -> String {
        let mut wc = Wc::new(flags, flavour);
        for (name, text) in files {
            wc.on_open(*name, &mut Vec::new());
            wc.on_input(text.as_bytes(), &mut Vec::new());
        }
        wc.render()
    }

    #[test]
    fn an_unterminated_line_counts_as_bytes_only() {
        assert_eq!(wc("c", Flavour::Busybox, &[(None, "tulip")]), "5\n");
        assert_eq!(
            wc("c", Flavour::Busybox, &[(Some("/etc/db/password"), "tulip\n")]),
            "6 /etc/db/password\n"
        );
        assert_eq!(wc("l", Flavour::Gnu, &[(None, "a\nb")]), "1\n");
    }

    #[test]
    fn columns_align_as_in_busybox_and_gnu() {
        assert_eq!(wc("", Flavour::Busybox, &[(None, "hi\n")]), "        1         1         3\n");
        assert_eq!(wc("", Flavour::Gnu, &[(None, "hi\n")]), "      1       1       3\n");
        assert_eq!(
            wc("", Flavour::Gnu, &[(Some("a"), "hi you\n"), (Some("b"), "x\n")]),
            "1 2 7 a\n1 1 2 b\n2 3 9 total\n"
        );
    }
}
