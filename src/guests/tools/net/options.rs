//! The command line of a network tool.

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

pub(super) struct Options {
    letters: String,
    values: Vec<(String, String)>,
    pub(super) operands: Vec<String>,
}

impl Options {
    /// Parses the arguments after the command name.
    #[must_use]
    pub(super) fn parse(tool: &str, args: &[String]) -> Self {
        let with_value = options_with_value(tool);
        let mut options = Self { letters: String::new(), values: Vec::new(), operands: Vec::new() };
        let mut args = args.iter();
        while let Some(arg) = args.next() {
            if !arg.starts_with('-') || arg == "-" {
                options.operands.push(arg.clone());
                continue;
            }

            if arg.starts_with("--") {
                let (name, value) = arg
                    .split_once('=')
                    .map_or((arg.as_str(), None), |(name, value)| (name, Some(value.to_owned())));
                let letter = short_option(tool, name);
                let name = letter.map_or_else(|| name.to_owned(), |letter| format!("-{letter}"));
                let takes_value = with_value.contains(&name.as_str());
                if let Some(letter) = letter.filter(|_| !takes_value) {
                    options.letters.push(letter);
                    continue;
                }
                let value = value.or_else(|| if takes_value { args.next().cloned() } else { None });
                options.values.push((name, value.unwrap_or_default()));
                continue;
            }

            if let Some((name, value)) = arg.split_once('=').filter(|_| tool == "nslookup") {
                options.values.push((name.to_owned(), value.to_owned()));
                continue;
            }

            let mut letters = arg[1..].chars();
            while let Some(letter) = letters.next() {
                let name = format!("-{letter}");
                if with_value.contains(&name.as_str()) {
                    let rest = letters.as_str();
                    let value = if rest.is_empty() {
                        args.next().cloned().unwrap_or_default()
                    } else {
                        rest.to_owned()
                    };
                    options.values.push((name, value));
                    break;
                }
                options.letters.push(letter);
            }
        }
        options
    }

    #[must_use]
    pub(super) fn has(&self, letter: char) -> bool {
        self.letters.contains(letter)
    }

    #[must_use]
    pub(super) fn has_long(&self, name: &str) -> bool {
        self.values.iter().any(|(found, _)| found == name)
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
