//! Writes the files that kubectl and helm make.

use podlab_engine::fnv;
use podlab_machine::fs::Errno;
use podlab_machine::guest::GuestContext;

/// Makes a file that only its owner can read, with a number in place of the last `*`. Returns its
/// path. Source: Go's `os.CreateTemp`.
pub(crate) fn write_temporary(
    pattern: &str,
    bytes: &[u8],
    ctx: &mut GuestContext<'_, '_>,
) -> Result<String, Errno> {
    let (start, end) = pattern.rsplit_once('*').unwrap_or((pattern, ""));
    let mut number = random_number(ctx);
    let path = loop {
        let path = ctx.absolute_path(&format!("{start}{number}{end}"));
        if ctx.view()?.find(&path).is_err() {
            break path;
        }
        number = number.wrapping_add(1);
    };

    ctx.view()?.truncate(&path)?;
    ctx.view()?.set_meta(&path, |meta| meta.mode = 0o600)?;
    ctx.append(&path, bytes)?;
    Ok(path)
}

/// It depends on the process and the instant.
pub(crate) fn random_number(ctx: &GuestContext<'_, '_>) -> u32 {
    fnv::extend_32a(fnv::hash_32a(&ctx.pid().to_le_bytes()), &ctx.now().as_micros().to_le_bytes())
}

/// Writes a file, and makes the folders above it.
pub(crate) fn write(name: &str, bytes: &[u8], ctx: &mut GuestContext<'_, '_>) -> Result<(), Errno> {
    let path = ctx.absolute_path(name);
    if let Some((folder, _)) = path.rsplit_once('/') {
        make_folders(folder, ctx)?;
    }

    ctx.view()?.truncate(&path)?;
    ctx.append(&path, bytes)
}

/// Like `mkdir -p`, for an absolute path.
pub(crate) fn make_folders(path: &str, ctx: &mut GuestContext<'_, '_>) -> Result<(), Errno> {
    let mut folder = String::new();
    for part in path.split('/').filter(|part| !part.is_empty()) {
        folder = format!("{folder}/{part}");
        if ctx.view()?.find(&folder).is_err() {
            ctx.make_directory(&folder, 0o755)?;
        }
    }
    Ok(())
}
