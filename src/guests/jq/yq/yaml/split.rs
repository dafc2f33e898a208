//! Cuts a stream into documents, so that each can be used when the next one starts.
//! Source of the leading lines: `processReadStream` in yq's `decoder_yaml.go`.

/// The text of one document.
#[derive(Clone, Debug, Default)]
pub(in crate::yq) struct Document {
    /// The comments, empty lines and `---` before the first document of a file.
    pub(super) leading: String,
    pub(super) text: String,
    /// The lines before it, not counting the leading ones, which go-yaml never sees.
    pub(super) lines_before: u32,
}

#[derive(Clone, Debug, Default)]
pub(in crate::yq) struct Splitter {
    current: Document,
    lines: u32,
}

impl Splitter {
    /// All documents of a text.
    pub(in crate::yq) fn split(text: &str) -> Vec<Document> {
        let mut splitter = Self::default();
        let mut documents: Vec<Document> =
            text.split_inclusive('\n').filter_map(|line| splitter.feed(line)).collect();
        documents.extend(splitter.finish());
        documents
    }

    pub(in crate::yq) fn held_bytes(&self) -> u64 {
        (self.current.leading.len() + self.current.text.len()) as u64
    }

    /// Takes a line with its newline, and returns the document that it ends.
    pub(in crate::yq) fn feed(&mut self, mut line: &str) -> Option<Document> {
        if self.lines == 0 {
            line = line.trim_start_matches('\u{feff}');
        }
        let after_marker = line
            .strip_prefix("---")
            .filter(|rest| rest.chars().next().is_none_or(char::is_whitespace));

        if self.lines == 0 {
            if let Some(rest) = after_marker {
                self.current.leading += if line.ends_with("\r\n") { "---\r\n" } else { "---\n" };
                line = rest.trim_start();
            }
            if line.trim_start().starts_with(['#', '%']) || line.trim().is_empty() {
                self.current.leading += line;
                return None;
            }
        }

        let ended = (after_marker.is_some() && self.lines > 0).then(|| {
            std::mem::replace(
                &mut self.current,
                Document { lines_before: self.lines, ..Document::default() },
            )
        });
        self.current.text += line;
        self.lines = self.lines.saturating_add(1);
        ended
    }

    /// Returns the last document, and starts again.
    pub(in crate::yq) fn finish(&mut self) -> Option<Document> {
        let has_any = self.held_bytes() > 0;
        let document = std::mem::take(self).current;
        has_any.then_some(document)
    }
}
