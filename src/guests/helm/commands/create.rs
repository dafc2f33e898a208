//! `helm create`. The chart has helm's files, values and objects, in podlab's words.

use podlab_kubectl::Session;

use crate::error::{Result, bail};
use crate::repositories::assets;
use crate::{Helm, path};

const NAME_LENGTH_MAX: usize = 250;
const SCAFFOLD: &[(&str, &str)] = assets![
    "scaffold/Chart.yaml",
    "scaffold/values.yaml",
    "scaffold/.helmignore",
    "scaffold/templates/ingress.yaml",
    "scaffold/templates/httproute.yaml",
    "scaffold/templates/deployment.yaml",
    "scaffold/templates/service.yaml",
    "scaffold/templates/serviceaccount.yaml",
    "scaffold/templates/hpa.yaml",
    "scaffold/templates/NOTES.txt",
    "scaffold/templates/_helpers.tpl",
    "scaffold/templates/tests/test-connection.yaml",
];

pub(super) fn run(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let files = &helm.files;
    let given = &helm.flags.operands[0];
    session.line(&format!("Creating {given}"));

    let name = path::base(given);
    if name.len() > NAME_LENGTH_MAX {
        bail!("chart name must be between 1 and {NAME_LENGTH_MAX} characters");
    }
    if !name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte)) {
        bail!("chart name must match the regular expression \"^[a-zA-Z0-9._-]+$\"");
    }

    let folder = files.absolute(given);
    if !files.is_folder(&path::folder(&folder)) {
        bail!("stat {}: no such file or directory", path::folder(&folder));
    }
    if files.try_read(&folder).is_some() {
        bail!("file {folder} already exists and is not a directory");
    }

    for (asset, text) in SCAFFOLD {
        let file = asset.replacen("scaffold", &folder, 1);
        if files.exists(&file) {
            session.err_line(&format!("WARNING: File {file:?} already exists. Overwriting."));
        }
        files.write(&file, text.replace("\r\n", "\n").replace("CHARTNAME", name).as_bytes())?;
    }
    files.make_folder(&path::join(&folder, "charts"))
}
