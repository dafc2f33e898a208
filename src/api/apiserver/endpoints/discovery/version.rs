//! The `/version` endpoint.

use podlab_model::version::Version;

/// The simulated Kubernetes version with a podlab suffix.
pub const GIT_VERSION: &str = "v1.36.2-podlab";

/// The response body (`apimachinery/pkg/version.Info`), indented and without a trailing newline, as
/// the real server writes it.
///
/// **Simplified:** the commit and build date are fixed placeholders.
#[must_use]
pub fn version(release: Version) -> String {
    let major = "1";
    let minor = &*release.minor.to_string();
    let previous = (release.minor - 1).to_string();
    let git_version = format!("{release}-podlab");

    let fields = [
        ("major", major),
        ("minor", minor),
        ("emulationMajor", major),
        ("emulationMinor", minor),
        ("minCompatibilityMajor", major),
        ("minCompatibilityMinor", &previous),
        ("gitVersion", &git_version),
        ("gitCommit", ""),
        ("gitTreeState", ""),
        ("buildDate", "1970-01-01T00:00:00Z"),
        ("goVersion", "none"),
        ("compiler", "rustc"),
        ("platform", "linux/amd64"),
    ];

    let lines = fields.map(|(name, value)| format!("  \"{name}\": \"{value}\""));
    format!("{{\n{}\n}}", lines.join(",\n"))
}
