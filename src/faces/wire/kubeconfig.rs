//! Generation of the kubeconfig file, which is written atomically and readable only by its owner.

use std::io::{self, Write};
use std::path::Path;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;

use podlab_model::yaml;

use super::identity::{ADMIN, Identity};

/// The name of cluster and context.
const CLUSTER: &str = "podlab";

/// The text of a kubeconfig for the server at `server`.
#[must_use]
pub fn text(identity: &Identity, server: &str) -> String {
    let context = format!("{ADMIN}@{CLUSTER}");
    yaml::write(&json!({
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": CLUSTER, "cluster": {
            "server": server, "certificate-authority-data": STANDARD.encode(&identity.ca)}}],
        "users": [{"name": ADMIN, "user": {"token": identity.token}}],
        "contexts": [{"name": context, "context": {"cluster": CLUSTER, "user": ADMIN}}],
        "current-context": context,
    }))
}

/// Writes a kubeconfig, creating its folder and atomically replacing an existing file.
pub fn write(path: &Path, text: &str) -> io::Result<()> {
    let folder =
        path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    std::fs::create_dir_all(folder)?;

    // On Unix, temporary files are made for their owner only, mode 0600.
    let mut file = tempfile::NamedTempFile::new_in(folder)?;
    #[cfg(windows)]
    restrict_to_owner(file.path())?;

    file.write_all(text.as_bytes())?;
    file.as_file().sync_all()?;
    file.persist(path).map_err(|error| error.error)?;
    Ok(())
}

/// Replaces the rights that a file inherits from its folder. `S-1-3-4` is the well-known SID of a
/// file's owner.
#[cfg(windows)]
fn restrict_to_owner(path: &Path) -> io::Result<()> {
    let output = std::process::Command::new("icacls")
        .arg(path)
        .args(["/inheritance:r", "/grant:r", "*S-1-3-4:F"])
        .output()?;
    if output.status.success() {
        Ok(())
    } else {
        Err(io::Error::other("icacls cannot restrict the file to its owner"))
    }
}
