//! Finds the word that ends a here-document.

pub struct HereDocument {
    pub end: String,
    pub is_quoted: bool,
}

/// The line that ends the here-document that this line begins.
pub(crate) fn here_document_end(line: &str) -> Option<String> {
    here_document(line).map(|document| document.end)
}

pub fn here_document(line: &str) -> Option<HereDocument> {
    let (_, rest) = line.split_once("<<").filter(|(_, rest)| !rest.starts_with('<'))?;
    let word = rest.trim_start_matches('-').split_whitespace().next()?;
    let end = word.trim_matches(['\'', '"', '\\']);
    Some(HereDocument { end: end.to_owned(), is_quoted: end != word })
}
