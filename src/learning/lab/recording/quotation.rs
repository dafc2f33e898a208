//! Makes a message or a command fit into a sentence.

/// A message or a command as one line that fits into a sentence.
pub(crate) fn shortened(text: &str) -> String {
    const LETTERS_MAX: usize = 180;

    let line = in_one_line(text);
    match line.char_indices().nth(LETTERS_MAX) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line,
    }
}

pub(crate) fn in_one_line(text: &str) -> String {
    text.trim().replace(char::is_control, " ").replace('`', "'")
}

/// A message of Kubernetes that ends a sentence.
pub(crate) fn quotation(text: &str) -> String {
    let line = shortened(text);
    if line.ends_with(['.', '?', '!', '…']) { line } else { line + "." }
}
