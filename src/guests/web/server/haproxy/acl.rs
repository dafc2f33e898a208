//! HAProxy's conditions and the samples that they test.

use podlab_engine::SortedMap;

use super::super::settings::{ALWAYS, Condition, NEVER, Settings, Text, Value};

/// The named ACLs of a section. A name that is declared twice holds if either does.
#[derive(Clone, Debug, Default)]
pub(super) struct Acls(SortedMap<String, Vec<Condition>>);

fn sample(name: &str) -> Option<Value> {
    Some(match name.trim_end_matches(')').split_once('(').unwrap_or((name, "")) {
        ("path", _) => Value::Path,
        ("url" | "pathq", _) => Value::Target,
        ("query", _) => Value::Query,
        ("method", _) => Value::Method,
        ("src", _) => Value::Client,
        ("hostname", _) => Value::Hostname,
        ("hdr" | "req.hdr", header) => Value::Header(header.to_owned()),
        ("env", variable) => Value::Variable(variable.to_owned()),
        _ => return None,
    })
}

pub(super) fn text(format: &str) -> Text {
    Text::parse(&format.replace("\\n", "\n"), ("%[", ']'), Some('\\'), sample)
}

/// A test such as `path_beg -i /api /v2`, which holds if any of its patterns matches.
fn test(words: &[&str], settings: &mut Settings) -> Condition {
    let Some((fetch, mut patterns)) = words.split_first() else { return NEVER };
    let (name, argument) = fetch.split_at(fetch.find('(').unwrap_or(fetch.len()));
    let (name, mut method) = name.split_once('_').unwrap_or((name, "str"));

    let mut flags = "";
    loop {
        match patterns {
            ["-i", rest @ ..] => {
                flags = "(?i)";
                patterns = rest;
            }
            ["-m", named, rest @ ..] => {
                method = named;
                patterns = rest;
            }
            _ => break,
        }
    }

    let any = patterns.iter().map(|pattern| regex::escape(pattern)).collect::<Vec<_>>().join("|");
    let pattern = match method {
        // Ranges of addresses and files of patterns are not modelled.
        _ if name == "src" && any.contains('/') || patterns.contains(&"-f") => None,
        "str" => Some(format!("^({any})$")),
        "beg" => Some(format!("^({any})")),
        "end" => Some(format!("({any})$")),
        "dom" => Some(format!("(^|[.])({any})($|[.:])")),
        "sub" => Some(any),
        "reg" => Some(patterns.join("|")),
        "found" => Some(".".to_owned()),
        _ => None,
    };

    let Some((value, pattern)) = sample(&format!("{name}{argument}")).zip(pattern) else {
        settings.leave_out(&words.join(" "));
        return NEVER;
    };
    settings.regex(value, &format!("{flags}{pattern}"))
}

impl Acls {
    pub(super) fn declare(&mut self, name: &str, words: &[&str], settings: &mut Settings) {
        self.0.entry(name.to_owned()).or_default().push(test(words, settings));
    }

    /// `words` are empty, or begin with `if` or `unless`.
    pub(super) fn condition(
        &self,
        words: &[&str],
        settings: &mut Settings,
    ) -> Result<Condition, String> {
        let Some((keyword, terms)) = words.split_first() else { return Ok(ALWAYS) };
        let alternatives = terms
            .split(|word| ["or", "||"].contains(word))
            .map(|terms| self.conjunction(terms, settings));
        Ok(Condition::Any(alternatives.collect::<Result<_, _>>()?).negated_if(*keyword == "unless"))
    }

    fn conjunction(&self, terms: &[&str], settings: &mut Settings) -> Result<Condition, String> {
        let mut all = Vec::new();
        let mut words = terms.iter().copied();
        let mut is_negated = false;
        while let Some(word) = words.next() {
            // `!` may be a word of its own, or stick to the term that it negates.
            is_negated ^= word.starts_with('!');
            let term = match word.trim_start_matches('!') {
                "" => continue,
                "{" => test(
                    &words.by_ref().take_while(|word| *word != "}").collect::<Vec<_>>(),
                    settings,
                ),
                "TRUE" | "HTTP" => ALWAYS,
                "FALSE" => NEVER,
                "LOCALHOST" => settings.glob(Value::Client, "127.*"),
                name if name.starts_with("METH_") => {
                    settings.glob(Value::Method, name.trim_start_matches("METH_"))
                }
                name => Condition::Any(
                    self.0.get(name).ok_or_else(|| format!("no such ACL : '{name}'."))?.clone(),
                ),
            };
            all.push(term.negated_if(std::mem::take(&mut is_negated)));
        }
        Ok(Condition::All(all))
    }
}
