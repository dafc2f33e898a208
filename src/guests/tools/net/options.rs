//! The command line of a network tool.

use podlab_machine::options::{Arg, Parser};

fn options_with_value(tool: &str) -> &'static [&'static str] {
    match tool {
        "wget" => &["-O", "-T", "-t", "-U", "--tries", "--post-data", "--header"],
        "curl" => &[
            "-o",
            "-m",
            "--connect-timeout",
            "-w",
            "-X",
            "-d",
            "-H",
            "-A",
            "-u",
            "--retry",
            "--cacert",
            "--resolve",
            "--interface",
        ],
        "nc" => &["-w", "-p", "-i", "-q", "-s", "-c", "--max-conns"],
        "dig" => &["-x", "-t", "-p", "-b"],
        _ => &[],
    }
}

fn short_option(tool: &str, long: &str) -> Option<char> {
    Some(match (tool, long) {
        ("curl", "--silent") => 's',
        ("curl", "--show-error") => 'S',
        ("curl", "--location") => 'L',
        ("wget", "--server-response") => 'S',
        ("curl", "--fail") => 'f',
        ("curl", "--include") => 'i',
        ("curl", "--head") => 'I',
        ("curl", "--insecure") => 'k',
        ("curl", "--output") => 'o',
        ("curl", "--write-out") => 'w',
        ("curl", "--max-time") => 'm',
        ("curl", "--request") => 'X',
        ("curl", "--data" | "--data-raw") => 'd',
        ("curl", "--header") => 'H',
        ("curl", "--user-agent") => 'A',
        ("curl", "--user") => 'u',
        ("wget", "--user-agent") => 'U',
        ("nc", "--listen") => 'l',
        ("nc", "--keep-open") => 'k',
        ("nc", "--sh-exec") => 'c',
        ("wget", "--quiet") => 'q',
        ("wget", "--output-document") => 'O',
        ("wget", "--timeout") => 'T',
        _ => return None,
    })
}

/// Options are named as they are typed, and by their letter if they have one. Unknown ones are
/// accepted.
pub(super) struct Options {
    letters: String,
    values: Vec<(String, String)>,
    pub(super) operands: Vec<String>,
}

impl Options {
    /// Parses the arguments after the command name.
    #[must_use]
    pub(super) fn parse(tool: &str, args: &[String]) -> Self {
        let mut options = Self { letters: String::new(), values: Vec::new(), operands: Vec::new() };
        let mut parser = Parser::new(args);
        while let Some(arg) = parser.next() {
            match arg {
                Arg::Operand(operand) => options.operands.push(operand.to_owned()),
                Arg::Short(letter) => match parser.word().split_once('=') {
                    // nslookup has whole words after one dash: `-type=SRV`.
                    Some((name, value)) if tool == "nslookup" => {
                        options.values.push((name.to_owned(), value.to_owned()));
                        parser.skip_word();
                    }
                    _ => options.add_short(tool, letter, &mut parser),
                },
                Arg::Long(name) => options.add_long(tool, format!("--{name}"), &mut parser),
            }
        }
        options
    }

    fn add_short(&mut self, tool: &str, letter: char, parser: &mut Parser<'_>) {
        let name = format!("-{letter}");
        if options_with_value(tool).contains(&name.as_str()) {
            self.values.push((name, parser.value().unwrap_or("").to_owned()));
        } else {
            self.letters.push(letter);
        }
    }

    fn add_long(&mut self, tool: &str, name: String, parser: &mut Parser<'_>) {
        if let Some(letter) = short_option(tool, &name) {
            return self.add_short(tool, letter, parser);
        }

        let value = if options_with_value(tool).contains(&name.as_str()) {
            parser.value().ok()
        } else {
            parser.optional_value()
        };
        self.values.push((name, value.unwrap_or("").to_owned()));
    }

    #[must_use]
    pub(super) fn has(&self, letter: char) -> bool {
        self.letters.contains(letter)
    }

    #[must_use]
    pub(super) fn has_long(&self, name: &str) -> bool {
        self.values.iter().any(|(found, _)| found == name)
    }

    /// Whether a word such as dig's `+short` is given, in any case.
    #[must_use]
    pub(super) fn has_operand(&self, word: &str) -> bool {
        self.operands.iter().any(|operand| operand.eq_ignore_ascii_case(word))
    }

    #[must_use]
    pub(super) fn value(&self, name: &str) -> Option<String> {
        self.values.iter().find(|(found, _)| found == name).map(|(_, value)| value.clone())
    }

    /// The defaults are those of busybox, and of curl in Debian 12.
    #[must_use]
    pub(super) fn user_agent(&self, tool: &str) -> String {
        let (option, default) = if tool == "wget" { ("-U", "Wget") } else { ("-A", "curl/7.88.1") };
        self.value(option).unwrap_or_else(|| default.to_owned())
    }

    #[must_use]
    pub(super) fn all_values(&self, name: &str) -> Vec<String> {
        self.values
            .iter()
            .filter(|(found, _)| found == name)
            .map(|(_, value)| value.clone())
            .collect()
    }
}
