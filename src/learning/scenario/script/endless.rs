//! What the words of a command line tell about how it runs.

/// Whether one of the words stands in the line. What follows `--` is another program's.
#[must_use]
pub fn has_word(line: &str, words: &[&str]) -> bool {
    let own = line.split_whitespace().take_while(|word| *word != "--");
    own.map(|word| word.trim_end_matches("=true")).any(|word| words.contains(&word))
}

/// Whether it runs until it is interrupted, and reads no keys.
#[must_use]
pub fn is_endless(line: &str) -> bool {
    let has = |words: &[&str]| has_word(line, words);
    has(&["get", "events"]) && has(&["-w", "--watch", "--watch-only"])
        || has(&["logs", "tail"]) && has(&["-f", "--follow"])
        || ["proxy", "kubectl proxy", "k proxy"].iter().any(|start| line.starts_with(start))
        || has(&["port-forward"])
}
