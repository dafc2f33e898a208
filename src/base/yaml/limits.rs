//! How large a text may be. `docs/reference/limits.md` lists these with podlab's other limits.

/// Bytes of one YAML or JSON text, counted with its aliases written out.
pub const DOCUMENT_BYTES: usize = 64 << 20;

/// Values (scalars, keys, lists and mappings) of one YAML or JSON text, counted with its aliases
/// written out.
pub const DOCUMENT_VALUES: usize = 2_000_000;
