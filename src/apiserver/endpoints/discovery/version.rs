//! The `/version` endpoint.

use podlab_model::KUBERNETES_VERSION;

/// The simulated Kubernetes version with a podlab suffix.
pub const GIT_VERSION: &str = "v1.36.2-podlab";

/// The response body (`apimachinery/pkg/version.Info`), indented and without a trailing newline, as the real server writes it.
///
/// **Simplified:** the commit and build date are fixed placeholders.
#[must_use]
pub fn version() -> String {
    let mut parts = KUBERNETES_VERSION.trim_start_matches('v').split('.');
    let (major, minor) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
    let previous = minor.parse::<u32>().unwrap_or_default().saturating_sub(1).to_string();
    let fields = [
        ("major", major),
        ("minor", minor),
        ("emulationMajor", major),
        ("emulationMinor", minor),
        ("minCompatibilityMajor", major),
        ("minCompatibilityMinor", &previous),
        ("gitVersion", GIT_VERSION),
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
