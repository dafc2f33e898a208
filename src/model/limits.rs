//! What podlab takes on, so that the memory of the host is never at stake. A real cluster has none of these limits.
//! `docs/limits.md` lists them.

/// Bytes of one YAML or JSON text, counted with its aliases written out.
pub const DOCUMENT_BYTES: usize = 64 << 20;
