//! Cuts bytes into lines, for filters that have to know whether the last line has a newline.

/// The most bytes that are buffered.
const BUFFER_MAX: usize = 8 << 20;

/// Input that has not been taken as lines yet.
#[derive(Clone, Debug, Default)]
pub(super) struct LineBuffer(Vec<u8>);

impl LineBuffer {
    pub(super) fn push(&mut self, bytes: &[u8]) {
        self.0.extend_from_slice(bytes);
    }

    /// Removes everything up to the last newline.
    pub(super) fn take_complete(&mut self) -> Vec<u8> {
        let end = self.0.iter().rposition(|byte| *byte == b'\n').map_or(0, |at| at + 1);
        self.0.drain(..end).collect()
    }

    pub(super) fn take_all(&mut self) -> Vec<u8> {
        std::mem::take(&mut self.0)
    }

    pub(super) fn has_overflowed(&self) -> bool {
        self.0.len() > BUFFER_MAX
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Line<'a> {
    pub(super) text: &'a [u8],
    /// The newline, or nothing for a last line that lacks it.
    pub(super) end: &'a [u8],
}

pub(super) fn lines(bytes: &[u8]) -> impl DoubleEndedIterator<Item = Line<'_>> {
    bytes.split_inclusive(|byte| *byte == b'\n').map(|line| {
        let text = line.trim_suffix(b"\n");
        Line { text, end: &line[text.len()..] }
    })
}
